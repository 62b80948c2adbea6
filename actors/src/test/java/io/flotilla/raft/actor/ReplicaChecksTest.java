package io.flotilla.raft.actor;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.flotilla.raft.Membership;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.machine.StateParts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class ReplicaChecksTest {
  private static final ReplicaSpec REPLICA = new ReplicaSpec("g1", PeerId.of("n1"), Membership.NONE,
      RaftGroupSettings.from(ConfigFactory.parseString("flotilla.raft.check-time-share = 0.01").withFallback(ConfigFactory.load())),
      AppendMachine::new, _ -> { }, InMemoryJournal.archive(),
      InMemorySnapshotStore.archive(), TemporarySpool.create(), RaftClock.system(), new SplittableRandom(1));

  private final ReplicaChecks checks = new ReplicaChecks();
  private final List<Runnable> tasks = new ArrayList<>();
  private final List<Long> released = new ArrayList<>();

  private void begin(long index, Consumer<StateParts> offer) {
    checks.begin(REPLICA, index, parts -> {
      parts.afterwards(() -> released.add(index));
      offer.accept(parts);
    }, tasks::add);
  }

  private StateHash finish() {
    tasks.forEach(Runnable::run);
    return checks.hashOf("g1", REPLICA.self());
  }

  @Test
  void aLaterCheckReplacesAnEarlierOneAndBothViewsAreReleased() {
    begin(1, parts -> parts.add("text", out -> out.write(1)));
    begin(2, parts -> parts.within("inner").add("text", out -> out.write(new byte[] {'a', 'b', 'c'})));

    assertThat(finish()).isEqualTo(new StateHash.Hashed(2, 3, new TreeMap<>(Map.of("inner/text", "ba7816bf8f01cfea414140de5dae2223"))));
    assertThat(released).containsExactly(1L, 2L);
    assertThat(checks.hashOf("g1", new PeerId("n1", 5))).isEqualTo(StateHash.NONE);
  }

  @Test
  void aCheckRestsSoThatItKeepsToItsShareOfTheTime() {
    begin(1, parts -> parts.add("text", out -> {
      new CompletableFuture<Void>().completeOnTimeout(null, 10, TimeUnit.MILLISECONDS).join();
      out.write(new byte[1 << 20]);
    }));
    long beganNanos = System.nanoTime();

    assertThat(finish()).isInstanceOf(StateHash.Hashed.class);
    assertThat(Duration.ofNanos(System.nanoTime() - beganNanos)).isGreaterThan(Duration.ofMillis(900));
  }

  @Test
  void aReplicaThatStopsMeanwhileHasNoHash() {
    begin(1, parts -> parts.add("text", _ -> checks.cancel("g1")));

    assertThat(finish()).isEqualTo(new StateHash.NotHashed(1, "it has stopped or installed a snapshot"));
  }

  @Test
  void aFailureOfTheMachineIsOnePrintableLine() {
    begin(1, parts -> List.of(1, 2).forEach(_ -> parts.add("one\nname", _ -> { })));

    assertThat(((StateHash.NotHashed) finish()).reason()).contains("two parts of the state have the name").doesNotContain("\n");
    assertThat(released).containsExactly(1L);
  }
}
