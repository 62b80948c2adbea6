package io.flotilla.soak.fault;

import io.flotilla.soak.fault.Fault.Partition.Shape;
import io.flotilla.soak.host.Cluster;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/**
 * The rounds of a run. The same seed and length give the same rounds.
 *
 * <p>A restart would hide a leak. So the first third of the run ends with a power cut of all hosts, and from then on the process of one host,
 * the survivor, is never killed. Its disk is not filled either, because the node would then restart within its process. All other faults
 * still hit it.
 */
public record Schedule(List<Round> rounds, String survivor) {
  /** A round begins at its planned time, or later if the previous one has taken longer. */
  public static final Duration ROUND_LENGTH = Duration.ofSeconds(30);

  private enum Kind { CRASH, PAUSE, POWER_OF_ONE, POWER_OF_MANY, ALONE, ONE_WAY, ONE_LINK, LOSSY, LINK_PORT, FULL_DISK, CLOCK }

  private enum Task { NOTHING, FOURTH, MOVE, BACKUP }

  public Schedule {
    rounds = List.copyOf(rounds);
  }

  /** @param keys the keys whose shards the operator moves */
  public static Schedule of(long seed, Duration length, List<String> keys) {
    return new Planner(seed, keys).plan(Math.toIntExact(length.dividedBy(ROUND_LENGTH)));
  }

  /** Deals each card once in a random order, and then shuffles again. So even a short run has each kind of fault. */
  private static final class Deck<T> {
    private final List<T> cards;
    private final Random random;
    private final Deque<T> left = new ArrayDeque<>();

    Deck(List<T> cards, Random random) {
      this.cards = new ArrayList<>(cards);
      this.random = random;
    }

    T draw() {
      if (left.isEmpty()) {
        Collections.shuffle(cards, random);
        left.addAll(cards);
      }
      return left.remove();
    }
  }

  private static final class Planner {
    private static final List<Duration> JUMPS = List.of(Duration.ofSeconds(30), Duration.ofHours(2), Duration.ofDays(3));

    private final Random random;
    private final Deck<Kind> kinds;
    private final Deck<Task> tasks;
    private final List<String> keys;
    private final String survivor;
    private List<String> mortal = Cluster.PERMANENT;
    private boolean hasFourth;

    Planner(long seed, List<String> keys) {
      random = new Random(seed);
      kinds = new Deck<>(List.of(Kind.values()), random);
      tasks = new Deck<>(List.of(Task.NOTHING, Task.NOTHING, Task.FOURTH, Task.MOVE, Task.BACKUP), random);
      this.keys = keys;
      survivor = any(Cluster.PERMANENT);
    }

    Schedule plan(int count) {
      List<Round> rounds = new ArrayList<>();
      for (int number = 1; number <= count; number++) {
        boolean endsFirstThird = number == Math.max(1, count / 3);
        rounds.add(round(endsFirstThird ? Kind.POWER_OF_MANY : kinds.draw()));
        if (endsFirstThird) {
          mortal = without(survivor, Cluster.PERMANENT);
        }
      }
      return new Schedule(rounds, survivor);
    }

    private Round round(Kind main) {
      List<Fault> faults = new ArrayList<>();
      Kind second = any(List.of(Kind.values()));
      if (random.nextBoolean() && mayOverlap(main, second)) {
        faults.add(fault(second));
      }
      faults.add(fault(main));
      return new Round(faults, chore(), Duration.ofMillis(random.nextLong(200, 2500)), Duration.ofMillis(random.nextLong(3000, 8000)));
    }

    /** Power cuts come only from the deck, because the restarts after them take most of a run's time. */
    private static boolean mayOverlap(Kind main, Kind second) {
      return second != main && second != Kind.POWER_OF_ONE && second != Kind.POWER_OF_MANY;
    }

    private Fault fault(Kind kind) {
      String host = any(Cluster.PERMANENT);
      List<String> others = Stream.concat(without(host, Cluster.PERMANENT).stream(), Stream.of("n4")).toList();
      return switch (kind) {
        case CRASH -> new Fault.Crash(any(mortal));
        case PAUSE -> new Fault.Pause(host);
        case POWER_OF_ONE -> new Fault.PowerCut(List.of(any(mortal)));
        case POWER_OF_MANY -> new Fault.PowerCut(mortal);
        case ALONE -> new Fault.Partition(Shape.ALONE, host, others);
        case ONE_WAY -> new Fault.Partition(any(List.of(Shape.DEAF, Shape.MUTE)), host, others);
        case ONE_LINK -> new Fault.Partition(Shape.ONE_LINK, host, List.of(any(without(host, Cluster.PERMANENT))));
        case LOSSY -> new Fault.Partition(Shape.LOSSY, host, others);
        case LINK_PORT -> new Fault.Partition(Shape.LINK_PORT, host, others);
        case FULL_DISK -> new Fault.FullDisk(any(mortal));
        case CLOCK -> new Fault.ClockJump(host, any(JUMPS).multipliedBy(random.nextBoolean() ? 1 : -1));
      };
    }

    private Chore chore() {
      return switch (tasks.draw()) {
        case NOTHING -> new Chore.Nothing();
        case MOVE -> new Chore.MoveShard(any(keys));
        case BACKUP -> new Chore.BackUp();
        case FOURTH -> {
          hasFourth = !hasFourth;
          yield hasFourth ? new Chore.AddFourth() : new Chore.RemoveFourth();
        }
      };
    }

    private <T> T any(List<T> choices) {
      return choices.get(random.nextInt(choices.size()));
    }

    private static List<String> without(String host, List<String> hosts) {
      return hosts.stream().filter(other -> !other.equals(host)).toList();
    }
  }
}
