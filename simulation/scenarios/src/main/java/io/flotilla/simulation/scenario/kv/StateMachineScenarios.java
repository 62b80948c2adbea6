package io.flotilla.simulation.scenario.kv;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.raft.PeerId;
import io.flotilla.raft.actor.RaftClientProtocol.Reply;
import io.flotilla.simulation.Faults;
import io.flotilla.simulation.Simulation;
import io.flotilla.simulation.kv.KvSimulation;
import io.flotilla.simulation.law.LawBroken;
import io.flotilla.simulation.linearizability.Call;
import io.flotilla.simulation.linearizability.Outcome;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.scenario.Together;
import io.flotilla.simulation.scenario.raft.RaftProbes;
import io.flotilla.simulation.world.LinkConditions;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;

/**
 * SM: the layer between Raft and a service (lab 4A of 2025). The contract here: the leader replies with the result. Any other replica replies
 * that it is not the leader. A replica that lost the leadership in the meantime replies that the outcome is unknown. The counter equals the
 * position of the latest command, because only increments may be executed.
 */
public final class StateMachineScenarios {
  private static final Duration INC_LIMIT = Duration.ofSeconds(10);
  private static final Duration ATTEMPT_LIMIT = Duration.ofSeconds(1);
  private static final Duration BETWEEN_ROUNDS = Duration.ofMillis(50);
  private static final Duration COUNTER_LIMIT = Duration.ofMillis(30_700);
  private static final Duration PAUSE = Duration.ofSeconds(1);
  private static final Duration RELEASE_LIMIT = Duration.ofSeconds(11);
  /** The suites wait 20 ms before they kill a server. Here only messages and disks take time, so all requests would be answered by then. */
  private static final Duration UNANSWERED = Duration.ofNanos(200_000);
  private static final int MANY = 100;
  private static final int ONE_BAD_IN = 40;
  private static final long LIMIT_BYTES = 1000;

  private StateMachineScenarios() {}

  public static List<Scenario> all() {
    return List.of(
        of("SM1", "StateMachineBasic", "", StateMachineScenarios::basic),
        of("SM2", "StateMachineConcurrent", "", StateMachineScenarios::concurrent),
        of("SM3", "StateMachineLeaderFailure", "", StateMachineScenarios::leaderFailure),
        of("SM4", "LeaderPartition", "", StateMachineScenarios::leaderPartition),
        of("SM5", "RestartReplay", "", StateMachineScenarios::restartReplay),
        KvStory.of("SM6", "Shutdown", 3, LinkConditions.RELIABLE, StateMachineScenarios::shutdown),
        KvStory.of("SM7", "RestartSubmit", 3, LinkConditions.RELIABLE, StateMachineScenarios::restartSubmit),
        of("SM8", "StateMachineSnapshot",
            "flotilla.raft.snapshot-after-size = %d\nflotilla.raft.log-cache-size = 0".formatted(LIMIT_BYTES),
            StateMachineScenarios::snapshot),
        new Scenario("SM9", "StateMachineFailure", StateMachineScenarios::stateMachineFailure));
  }

  private static Scenario of(String id, String title, String config, Consumer<Counter> story) {
    return new Scenario(id, title, world -> {
      Simulation group = Simulation.in(world).peers(3).network(LinkConditions.RELIABLE).stateMachine(CounterMachine::new).config(config);
      story.accept(new Counter(group.start()));
    });
  }

  private static void basic(Counter counter) {
    for (int i = 1; i <= 10; i++) {
      counter.incTo(i);
      counter.check(i, 3);
    }
  }

  private static void concurrent(Counter counter) {
    counter.incTo(1);
    Together incs = new Together(counter.group);
    for (int i = 0; i < 49; i++) {
      incs.go("inc", counter::inc);
    }
    incs.join(INC_LIMIT);
    counter.check(50, 3);
  }

  private static void leaderFailure(Counter counter) {
    counter.incTo(1);
    counter.check(1, 3);
    PeerId leader = new RaftProbes(counter.group).findLeader();
    counter.group.disconnect(leader);
    counter.incTo(2);
    counter.check(2, 2);
    counter.group.reconnect(leader);
    counter.check(2, 3);
  }

  /**
   * The suites expect that calls in the minority do not return within a second. Here a leader that hears no other server steps down before that,
   * and replies that the outcome is unknown. It must not claim anything else.
   */
  private static void leaderPartition(Counter counter) {
    counter.incTo(1);
    Simulation group = counter.group;
    PeerId leader = new RaftProbes(group).findLeader();
    group.disconnect(leader);
    List<CompletionStage<Reply>> decs = new ArrayList<>();
    for (int i = 0; i < MANY; i++) {
      decs.add(group.client().submit(leader, CounterMachine.DEC));
    }
    group.advance(Duration.ofMillis(10));
    counter.incTo(2);
    group.advance(PAUSE);
    group.reconnect(leader);
    require(group.until(() -> decs.stream().allMatch(dec -> dec.toCompletableFuture().isDone()), PAUSE), "Progress",
        "not all calls in the minority have returned a second after it healed");
    decs.forEach(dec -> {
      Reply reply = group.await(dec);
      require(!(reply instanceof Reply.Applied), "No agreement without a quorum", "a call in the minority was answered with %s", reply);
    });
    counter.check(2, 3);
  }

  private static void restartReplay(Counter counter) {
    for (int i = 1; i <= MANY; i++) {
      counter.incTo(i);
      counter.check(i, 3);
    }
    counter.restartAll(PAUSE);
    counter.incTo(MANY + 1);
    counter.group.advance(PAUSE);
    counter.check(MANY + 1, 3);
  }

  private static void snapshot(Counter counter) {
    for (int i = 1; i <= MANY; i++) {
      counter.incTo(i);
    }
    counter.check(MANY, 3);
    counter.group.peers().forEach(peer -> require(counter.group.logBytes(peer) <= 2 * LIMIT_BYTES, "Bounded log", "the log of %s has %d bytes",
        peer, counter.group.logBytes(peer)));
    counter.restartAll(Duration.ZERO);
    counter.incTo(MANY + 1);
    counter.check(MANY + 1, 3);
  }

  /** The state machine throws at some entries, while all kinds of faults happen. These entries have no effect, and the group continues. */
  private static void stateMachineFailure(World world) {
    RandomGenerator random = world.newRandom();
    Simulation group = Simulation.in(world).peers(3).stateMachine(CounterMachine::new)
        .config("flotilla.raft.snapshot-after-entries = 10\nflotilla.raft.log-cache-size = 0")
        .faults(Faults.swarm(random.nextLong()).withoutClients()).start();
    group.go("client", () -> {
      for (int i = 1; i <= MANY; i++) {
        byte[] command = i % ONE_BAD_IN == 0 ? CounterMachine.BAD : CounterMachine.INC;
        group.leader().ifPresent(leader -> group.client().propose(leader, command));
        group.advance(BETWEEN_ROUNDS);
      }
    });
    group.run(BETWEEN_ROUNDS.multipliedBy(MANY));
    group.heal();
    group.runUntil(Simulation::converged, COUNTER_LIMIT);
    group.expectService(COUNTER_LIMIT);
  }

  /**
   * A node is killed together with the callers inside it. So the callers that must be released are on other nodes, and this scenario uses the
   * store and its clients. An increment is an append of one letter.
   */
  private static void shutdown(KvSimulation store) {
    KvStory.warmUp(store);
    submitAndShutDown(store);
  }

  private static void submitAndShutDown(KvSimulation store) {
    Together submits = new Together(store.group());
    KvSimulation.Client client = store.newClient();
    for (int i = 0; i < MANY; i++) {
      submits.go("submit", () -> client.append("null", "x"));
    }
    store.group().advance(UNANSWERED);
    store.group().peers().forEach(store.group()::crash);
    submits.join(RELEASE_LIMIT);
  }

  private static void restartSubmit(KvSimulation store) {
    KvSimulation.Client client = store.newClient();
    for (int i = 1; i <= MANY; i++) {
      KvStory.expect(new Outcome.Written(i), client.insist("counter", new Call.Append("x")));
    }
    store.group().peers().forEach(store.group()::crash);
    store.group().advance(PAUSE);
    store.group().peers().forEach(store.group()::restart);
    KvStory.expect(new Outcome.Written(MANY + 1), client.insist("counter", new Call.Append("x")));
    submitAndShutDown(store);
    store.group().peers().forEach(store.group()::restart);
    KvStory.expect(new Outcome.Written(MANY + 2), client.insist("counter", new Call.Append("x")));
    require(store.group().until(store.group()::converged, COUNTER_LIMIT), "Progress", "the replicas do not agree:%n%s",
        store.group().describe());
  }

  /** The counter, from its clients' point of view. */
  private static final class Counter {
    private final Simulation group;
    private final List<PeerId> peers;
    private int lastLeader;

    Counter(Simulation group) {
      this.group = group;
      peers = List.copyOf(group.peers());
    }

    void incTo(long expected) {
      long result = inc();
      require(result == expected, "Contract", "the counter must be %d, but the result is %d", expected, result);
    }

    /**
     * Tries all servers until one executes the command, beginning with the last known leader. No outcome is unknown, because no leader is
     * deposed meanwhile.
     */
    long inc() {
      long untilNanos = group.world().nowNanos() + INC_LIMIT.toNanos();
      while (group.world().nowNanos() < untilNanos) {
        for (int i = 0; i < peers.size(); i++) {
          PeerId peer = peers.get((lastLeader + i) % peers.size());
          if (group.isConnected(peer) && submit(peer) instanceof Reply.Applied applied) {
            lastLeader = peers.indexOf(peer);
            return CounterMachine.count(applied.result());
          }
        }
        group.advance(BETWEEN_ROUNDS);
      }
      throw new LawBroken("Progress", "no increment within %s%n%s".formatted(INC_LIMIT, group.describe()));
    }

    /** Returns the reply, or null if there is none because the replica was still reading its log. */
    private Reply submit(PeerId peer) {
      CompletionStage<Reply> reply = group.client().submit(peer, CounterMachine.INC);
      return group.until(reply.toCompletableFuture()::isDone, ATTEMPT_LIMIT) ? reply.toCompletableFuture().join() : null;
    }

    void check(long value, int servers) {
      require(group.until(() -> peers.stream().filter(peer -> group.watch().appliedPosition(peer) == value).count() >= servers,
          COUNTER_LIMIT), "Agreement", "the counter is not %d on %d servers%n%s", value, servers, group.describe());
      require(LongStream.rangeClosed(1, value).allMatch(position -> group.watch().command(position)
          .filter(command -> Arrays.equals(command, CounterMachine.INC)).isPresent()), "Agreement", "another command was executed");
    }

    void restartAll(Duration downFor) {
      peers.forEach(group::crash);
      group.advance(downFor);
      peers.forEach(group::restart);
    }
  }
}
