package io.flotilla.simulation.scenario.kv;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.kv.Key;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.SessionStamp;
import io.flotilla.kv.WriteCommand;
import io.flotilla.raft.PeerId;
import io.flotilla.simulation.Simulation;
import io.flotilla.simulation.kv.KvSimulation;
import io.flotilla.simulation.linearizability.Outcome;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.world.LinkConditions;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

/** Scripted runs that random tests rarely find: what the store remembers of its clients, and for how long. */
public final class SessionPitfallScenarios {
  private static final Duration LIMIT = Duration.ofSeconds(5);
  private static final Duration A_MOMENT = Duration.ofMillis(30);
  private static final int ROUNDS = 5;
  private static final int MOST_WRITES = 50;
  private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(2);
  private static final int FEW = 5;
  private static final WriteCommand.Bounds SHORT_LIVED = new WriteCommand.Bounds(1024, SESSION_TIMEOUT.toMillis(), 1_000_000, 0);
  private static final int MANY = 20;
  /** Room for about half of the sessions. */
  private static final WriteCommand.Bounds LITTLE_ROOM = new WriteCommand.Bounds(1024, Duration.ofHours(1).toMillis(), 3_000, 0);
  private static final Duration OVER_A_MINUTE = Duration.ofSeconds(61);
  private static final WriteCommand.Bounds A_MINUTE = new WriteCommand.Bounds(1024, Duration.ofMinutes(1).toMillis(), 1_000_000, 0);
  private static final Duration HOURS = Duration.ofHours(3);
  private static final double DRIFT = 0.1;
  /** The time in which two drifting clocks come to differ by twice the session timeout. */
  private static final Duration LONG_ENOUGH = Duration.ofNanos((long) (SESSION_TIMEOUT.toNanos() / DRIFT));

  private SessionPitfallScenarios() {}

  public static List<Scenario> all() {
    return List.of(
        KvStory.of("PF39", "SessionsInSnapshots",
            group -> group.peers(3).config("flotilla.raft { snapshot-after-entries = 1, log-cache-size = 0 }"),
            SessionPitfallScenarios::sessionsInSnapshots),
        KvStory.of("PF42", "SessionsEnd", 3, LinkConditions.RELIABLE, SessionPitfallScenarios::sessionsEnd),
        KvStory.of("PF43", "TimeOfTwoLeaders", 3, LinkConditions.RELIABLE, SessionPitfallScenarios::timeOfTwoLeaders),
        KvStory.of("PF63", "SessionsMakeRoom", 3, LinkConditions.RELIABLE, SessionPitfallScenarios::sessionsMakeRoom),
        KvStory.of("PF64", "SuspendedForHours", 3, LinkConditions.RELIABLE, SessionPitfallScenarios::suspendedForHours),
        KvStory.of("PF65", "TimeOfAnIdleGroup", 3, LinkConditions.RELIABLE, SessionPitfallScenarios::timeOfAnIdleGroup));
  }

  /** A client that numbers its writes itself, so it can repeat one. It has its own key. */
  private static final class Caller {
    private final Simulation group;
    private final KvSimulation.Client client;
    private final UUID sessionId;
    private final Key key;

    Caller(KvSimulation store, KvSimulation.Client client, int number) {
      group = store.group();
      this.client = client;
      sessionId = new UUID(group.world().seed(), number);
      key = Key.of("k" + number);
    }

    /** Appends the same text each time. The version in the reply shows how many appends were applied. */
    KvReply append(long sequence) {
      return execute(new KvRequest.Append(key, "x".getBytes(StandardCharsets.UTF_8), KvRequest.Condition.ALWAYS), sequence);
    }

    /** Changes only the session. */
    KvReply deleteNothing() {
      return execute(new KvRequest.Delete(Key.of("nothing"), KvRequest.Condition.ALWAYS), 0);
    }

    private KvReply execute(KvRequest.Write write, long sequence) {
      return group.await(client.kv().execute(write, new SessionStamp(sessionId, sequence)));
    }

    void expectKept(KvReply kept, long sequence) {
      KvReply repeated = append(sequence);
      require(repeated.equals(kept), "Contract", "an append to %s was answered with %s, and its repetition with %s", key, kept, repeated);
    }
  }

  private static List<Caller> callers(KvSimulation store, KvSimulation.Client client, int first, int count) {
    return IntStream.range(first, first + count).mapToObj(number -> new Caller(store, client, number)).toList();
  }

  /**
   * Servers restart from a snapshot that covers all writes of some callers. So the state of their sessions must be in the snapshot: the answers
   * that are kept, the answers that have arrived, and the time of the last use. A new write would restore much of this state. So each caller
   * only repeats its last write, and an earlier one.
   */
  private static void sessionsInSnapshots(KvSimulation store) {
    KvStory.warmUp(store);
    Simulation group = store.group();
    group.advance(OVER_A_MINUTE);   // by now, a session without its last-use time would have ended
    List<Caller> callers = callers(store, store.newClient(A_MINUTE), 0, 2);
    KvSimulation.Client other = store.newClient();
    for (int round = 0; round < ROUNDS; round++) {
      long sequence = 2L * round;
      callers.forEach(caller -> caller.append(sequence));
      List<KvReply> last = callers.stream().map(caller -> caller.append(sequence + 1)).toList();
      untilAllIsInSnapshots(group, other);
      restartAllButOne(group);
      for (int i = 0; i < callers.size(); i++) {
        KvReply late = callers.get(i).append(sequence);
        require(late instanceof KvReply.SequenceSuperseded, "Contract",
            "a write was repeated after its answer had arrived, and was answered with %s", late);
        callers.get(i).expectKept(last.get(i), sequence + 1);
      }
    }
  }

  /** Writes in another session until every replica has a snapshot that covers the current log. */
  private static void untilAllIsInSnapshots(Simulation group, KvSimulation.Client other) {
    group.runUntil(Simulation::converged, LIMIT);
    long lastIndex = group.state(group.leader().orElseThrow()).orElseThrow().log().lastIndex();
    for (int i = 0; i < MOST_WRITES && !isInSnapshots(group, lastIndex); i++) {
      Outcome _ = other.put("other", "v");
      group.advance(A_MOMENT);
    }
    require(isInSnapshots(group, lastIndex), "Snapshots", "index %d is in no snapshot yet%n%s", lastIndex, group.describe());
  }

  private static boolean isInSnapshots(Simulation group, long index) {
    return group.peers().stream().allMatch(peer -> group.state(peer).filter(state -> state.snapshotIndex() >= index).isPresent());
  }

  /** The server that does not restart serves as the reference for the others. */
  private static void restartAllButOne(Simulation group) {
    List<PeerId> peers = new ArrayList<>(group.peers());
    PeerId _ = peers.remove(group.world().random().nextInt(peers.size()));
    peers.forEach(group::crash);
    peers.forEach(group::restart);
    group.runUntil(Simulation::converged, LIMIT);
  }

  /** A session in use stays, and unused ones end after their timeout. Otherwise the memory for sessions would only grow. */
  private static void sessionsEnd(KvSimulation store) {
    KvStory.warmUp(store);
    KvSimulation.Client client = store.newClient(SHORT_LIVED);
    Caller steady = new Caller(store, client, 0);
    KvReply first = steady.append(0);
    steady.expectKept(first, 0);
    long alone = stateBytes(store.group());
    callers(store, client, 1, FEW).forEach(Caller::deleteNothing);
    long beforeTheyEnd = stateBytes(store.group());
    require(beforeTheyEnd > alone, "Contract", "new sessions do not increase the size of the state, which is %d bytes", beforeTheyEnd);
    for (int i = 0; i < ROUNDS; i++) {
      store.group().advance(SESSION_TIMEOUT.dividedBy(2));
      steady.expectKept(first, 0);
    }
    long after = stateBytes(store.group());
    require(after == alone, "Sessions end",
        "the state had %d bytes with one session, and has %d bytes after all other sessions should have ended", alone, after);
  }

  /**
   * A session is never removed within a minute of its last write, even if all sessions together exceed their limit. Otherwise a repeated write
   * would be applied twice. After that minute, unused sessions are removed to make room.
   */
  private static void sessionsMakeRoom(KvSimulation store) {
    KvStory.warmUp(store);
    List<Caller> callers = callers(store, store.newClient(LITTLE_ROOM), 0, MANY);
    List<KvReply> first = callers.stream().map(caller -> caller.append(0)).toList();
    for (int i = 0; i < MANY; i++) {
      callers.get(i).expectKept(first.get(i), 0);
    }
    store.group().advance(OVER_A_MINUTE);
    new Caller(store, store.newClient(LITTLE_ROOM), MANY).deleteNothing();
    KvReply repeated = callers.getFirst().append(0);
    require(!repeated.equals(first.getFirst()), "Sessions end", "no session was removed to make room within %s", OVER_A_MINUTE);
  }

  /** All nodes are suspended for hours, like a laptop that sleeps. No client can use its session then, so none may end. */
  private static void suspendedForHours(KvSimulation store) {
    KvStory.warmUp(store);
    Simulation group = store.group();
    Caller caller = new Caller(store, store.newClient(), 0);
    KvReply first = caller.append(0);
    group.peers().forEach(peer -> group.node(peer).pause());
    group.advance(HOURS);
    group.peers().forEach(peer -> group.node(peer).resume());
    group.runUntil(Simulation::converged, LIMIT);
    caller.expectKept(first, 0);
  }

  /** The store's size in memory, which must be the same on all replicas. */
  private static long stateBytes(Simulation group) {
    group.runUntil(Simulation::converged, LIMIT);
    List<Long> sizes = group.peers().stream().map(peer -> group.client().status(peer).stateSizeBytes()).distinct().toList();
    require(sizes.size() == 1, "Contract", "replicas differ in size: %s", sizes);
    return sizes.getFirst();
  }

  /**
   * The clocks of two leaders differ by more than a session's timeout. A session that was used a moment ago must not end when the other
   * server leads (thesis §6.3).
   */
  private static void timeOfTwoLeaders(KvSimulation store) {
    KvStory.warmUp(store);
    Simulation group = store.group();
    PeerId fast = group.leader().orElseThrow();
    PeerId slow = group.peers().stream().filter(peer -> !peer.equals(fast)).findFirst().orElseThrow();
    group.node(fast).runClockAt(1 + DRIFT);
    group.node(slow).runClockAt(1 - DRIFT);
    group.advance(LONG_ENOUGH);
    handOver(group, fast);
    Caller caller = new Caller(store, store.newClient(SHORT_LIVED), 0);
    KvReply first = caller.append(0);
    handOver(group, slow);
    caller.expectKept(first, 0);
    handOver(group, fast);
    caller.expectKept(first, 0);
  }

  /** The group's time advances while no client writes, even if the leader changes. Otherwise unused sessions would last far too long. */
  private static void timeOfAnIdleGroup(KvSimulation store) {
    KvStory.warmUp(store);
    Simulation group = store.group();
    Caller caller = new Caller(store, store.newClient(SHORT_LIVED), 0);
    KvReply first = caller.append(0);
    for (int round = 0; round < ROUNDS; round++) {
      group.advance(SESSION_TIMEOUT.dividedBy(2));
      PeerId leader = group.leader().orElseThrow();
      handOver(group, group.peers().stream().filter(peer -> !peer.equals(leader)).findFirst().orElseThrow());
    }
    KvReply repeated = caller.append(0);
    require(!repeated.equals(first), "Sessions end", "a session lasted %d times its timeout", ROUNDS / 2);
  }

  private static void handOver(Simulation group, PeerId successor) {
    group.leader().filter(leader -> !leader.equals(successor))
        .ifPresent(leader -> group.await(group.client().transferLeadership(leader, successor)));
    group.runUntil(simulation -> simulation.converged() && simulation.watch().leads(successor), LIMIT);
  }
}
