package io.flotilla.soak.fault;

import io.flotilla.soak.fault.Fault.Partition.Shape;
import io.flotilla.soak.host.Cluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The endless sequence of a run's rounds, in two phases. The same seed gives the same faults in each phase. A slower machine plays fewer of them.
 *
 * <p>A restart would hide a leak. So in the second phase the process of one host, the survivor, is never killed. Its disk is not filled either,
 * because the node would then restart within its process. All other faults still hit it.
 */
public final class Schedule {
  private static final List<Duration> JUMPS = List.of(Duration.ofSeconds(30), Duration.ofHours(2), Duration.ofDays(3));
  /** A contended register, transaction or lock needs many syncs in a row, within its client's timeout or its lease. */
  private static final Duration SLOWEST_SYNC = Duration.ofMillis(200);
  private static final List<String> ALL_HOSTS = Stream.concat(Cluster.PERMANENT.stream(), Stream.of("n4")).toList();

  private enum Kind {
    CRASH, PAUSE, POWER_OF_ONE, POWER_OF_MANY, ALONE, ONE_WAY, ONE_LINK, LOSSY, LINK_PORT, FULL_DISK, FROZEN_DISK, SLOW_DISK,
    SLOW_DISKS, BLOCKED_LOG, CLOCK
  }

  private enum Task { NOTHING, FOURTH, MOVE, BACKUP }

  /** Deals each card once in a random order, and then shuffles again. So even a short run has each kind of fault. */
  private static final class Deck<T> {
    private final List<T> cards;
    private final Random random;
    private final List<T> left = new ArrayList<>();

    Deck(List<T> cards, Random random) {
      this.cards = cards;
      this.random = random;
    }

    void restart() {
      left.clear();
    }

    T draw() {
      if (left.isEmpty()) {
        left.addAll(cards);
        Collections.shuffle(left, random);
      }
      return left.removeLast();
    }
  }

  private final Random random;
  private final Deck<Kind> kinds;
  private final Deck<Task> tasks;
  private final List<String> keys;
  private final String survivor;
  private final long secondSeed;
  private List<String> mortal = Cluster.PERMANENT;
  private boolean hasFourth;

  /** @param keys the keys whose shards the operator moves */
  public Schedule(long seed, List<String> keys) {
    // Neighbouring seeds of Random begin with similar numbers.
    random = new Random(new SplittableRandom(seed).nextLong());
    // Only a leader that is cut off can answer with stale data, so that card is in the deck twice.
    kinds = new Deck<>(Stream.concat(Stream.of(Kind.values()), Stream.of(Kind.ALONE)).toList(), random);
    tasks = new Deck<>(List.of(Task.NOTHING, Task.NOTHING, Task.FOURTH, Task.MOVE, Task.BACKUP), random);
    this.keys = List.copyOf(keys);
    survivor = any(Cluster.PERMANENT);
    secondSeed = random.nextLong();
  }

  public String survivor() {
    return survivor;
  }

  /** Returns the first round of each run. It has both stalls on one host, so the node certainly logs while its log is blocked. */
  public Round beginFirstPhase() {
    String host = any(Cluster.PERMANENT);
    return timed(List.of(new Fault.BlockedLog(host), new Fault.FrozenDisk(host)), new Chore.Nothing());
  }

  /**
   * Returns the second round of each run. The groups that the killed node has led must elect with slow syncs. A shard moves meanwhile, so
   * even the shortest run has a task of the operator.
   */
  public Round electWithSlowSyncs() {
    return timed(List.of(new Fault.SlowSyncs(ALL_HOSTS, SLOWEST_SYNC), new Fault.Crash(any(mortal))), chore(Task.MOVE));
  }

  public Round next() {
    return round(kinds.draw(), tasks::draw);
  }

  /** Returns a round after which the cluster has only its permanent hosts. */
  public Round nextWithoutFourth() {
    return round(kinds.draw(), () -> hasFourth ? Task.FOURTH : Task.NOTHING);
  }

  /** Returns the round between the phases. It cuts the power of all hosts, so each run has that fault. */
  public Round beginSecondPhase() {
    random.setSeed(secondSeed);
    kinds.restart();
    tasks.restart();
    Round totalCut = round(Kind.POWER_OF_MANY, tasks::draw);
    mortal = without(survivor, Cluster.PERMANENT);
    return totalCut;
  }

  private Round round(Kind main, Supplier<Task> task) {
    List<Fault> faults = new ArrayList<>();
    Kind second = any(List.of(Kind.values()));
    if (random.nextBoolean() && mayOverlap(main, second)) {
      faults.add(fault(second));
    }
    faults.add(fault(main));
    if (blocks(faults.getFirst(), faults.getLast()) || blocks(faults.getLast(), faults.getFirst())) {
      faults.removeFirst();
    }
    return timed(faults, chore(task.get()));
  }

  private static boolean blocks(Fault one, Fault other) {
    return one instanceof Fault.FrozenDisk(String host) && other.needsDiskOf(host);
  }

  private Round timed(List<Fault> faults, Chore chore) {
    return new Round(faults, chore, Duration.ofMillis(random.nextLong(500, 2500)), Duration.ofMillis(random.nextLong(4000, 9000)));
  }

  /** Power cuts come only from the deck, because the restarts after them take most of a run's time. */
  private static boolean mayOverlap(Kind main, Kind second) {
    boolean areBothSlow = EnumSet.of(main, second).equals(EnumSet.of(Kind.SLOW_DISK, Kind.SLOW_DISKS));
    return second != main && !areBothSlow && second != Kind.POWER_OF_ONE && second != Kind.POWER_OF_MANY;
  }

  private Fault fault(Kind kind) {
    String host = any(Cluster.PERMANENT);
    List<String> others = without(host, ALL_HOSTS);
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
      case FROZEN_DISK -> new Fault.FrozenDisk(host);
      case SLOW_DISK -> slowSyncs(List.of(host));
      case SLOW_DISKS -> slowSyncs(ALL_HOSTS);
      case BLOCKED_LOG -> new Fault.BlockedLog(host);
      case CLOCK -> new Fault.ClockJump(host, any(JUMPS).multipliedBy(random.nextBoolean() ? 1 : -1));
    };
  }

  private Fault slowSyncs(List<String> hosts) {
    return new Fault.SlowSyncs(hosts, Duration.ofMillis(random.nextLong(1, SLOWEST_SYNC.toMillis())));
  }

  private Chore chore(Task task) {
    return switch (task) {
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
