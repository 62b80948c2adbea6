package io.flotilla.raft.actor;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.raft.Effect.ChangeOutcome;
import io.flotilla.raft.Membership;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.RaftMessage;
import io.flotilla.raft.actor.RaftClientProtocol.Replies;
import io.flotilla.raft.actor.RaftClientProtocol.Reply;
import io.flotilla.raft.actor.RaftClientProtocol.Request;
import io.flotilla.raft.actor.RaftClientProtocol.Requests;
import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Complete replicas with all their actors, in one actor system. The tests mostly wait for elections, so they overlap. */
@Execution(ExecutionMode.CONCURRENT)
class ReplicaSupervisorTest {
  private static final ActorTestKit TEST_KIT = ActorTestKit.create("raft-group-test", TestCluster.config(
      "flotilla.raft.heartbeat-interval = 20 ms",
      "flotilla.raft.election-timeout-min = 200 ms",
      "flotilla.raft.election-timeout-max = 400 ms"));
  private static final PeerId N1 = PeerId.of("n1");

  @AfterAll
  static void shutDown() {
    TEST_KIT.shutdownTestKit();
  }

  private static TestCluster cluster(String... lines) {
    return new TestCluster(TEST_KIT, RaftGroupSettings.from(
        TestCluster.config(lines).withFallback(TEST_KIT.system().settings().config())));
  }

  @Test
  void aSingleReplicaCommitsByItself() {
    TestCluster cluster = cluster().start("n1");

    assertThat(cluster.leader()).isEqualTo(N1);
    List<Reply> replies = cluster.ask(N1, List.of(cluster.propose("a"), cluster.propose("b")));

    assertThat(replies).extracting(TestCluster::text).containsExactly("applied a", "applied b");
    assertThat(cluster.state(N1)).isEqualTo("a;b;");
  }

  @Test
  void aMalformedCommandOfAClientNeverGetsIntoTheLog() {
    TestCluster cluster = cluster().start("n1");
    long lastIndex = cluster.awaitStatus(cluster.leader(), status -> status.lastApplied() == status.lastIndex()).lastIndex();

    assertThat(cluster.ask(N1, List.of(cluster.propose("malformed")))).extracting(TestCluster::text).containsExactly("refused");
    assertThat(cluster.status(N1).lastIndex()).isEqualTo(lastIndex);
  }

  @Test
  void anEntryThatTheReplicaCannotKnowStopsItWithTheReason() {
    TestCluster cluster = cluster().start("n1");

    cluster.send(cluster.leader(), new Requests(List.of(cluster.propose("of a later version")), cluster.clientProbe().getRef()));

    assertThat(cluster.awaitFailure().cause()).hasMessageContaining("cannot read the entry at index").hasMessageContaining("of a later version");
    assertThat(cluster.status(N1).role()).isEqualTo("stopped");
  }

  @Test
  void alarmsDoNotPileUpInFrontOfASlowStateMachine() {
    TestCluster cluster = cluster().start("n1");
    cluster.write("work");
    long start = cluster.status(N1).lastApplied();

    ReplicaStatus status = cluster.awaitStatus(N1, later -> later.lastApplied() >= start + 5);
    cluster.stop(N1);

    assertThat(status.lastIndex() - status.lastApplied()).as("alarms that wait").isLessThan(10);
  }

  @Test
  void committedEntriesReachEveryReplica() {
    TestCluster cluster = cluster().start("n1", "n2", "n3");

    cluster.write("a", "b", "c");

    for (PeerId peer : TestCluster.peers("n1", "n2", "n3")) {
      cluster.awaitState(peer, "a;b;c;");
    }
  }

  @Test
  void aFollowerRefusesRequests() {
    TestCluster cluster = cluster().start("n1", "n2", "n3");
    PeerId leader = cluster.leader();
    PeerId follower = others(leader).getFirst();

    List<Reply> replies = cluster.ask(follower, List.of(cluster.propose("a"), cluster.read(), cluster.leaseRead()));

    assertThat(replies).hasSize(3).hasOnlyElementsOfType(Reply.NotLeader.class);
  }

  @Test
  void aNewReplicaRefusesStaleReadsWhileItIsEmpty() {
    TestCluster cluster = cluster();
    cluster.start(N1, Membership.NONE);
    cluster.awaitStatus(N1, ReplicaStatus::isRunning);

    assertThat(cluster.ask(N1, List.of(cluster.staleRead()))).singleElement().isInstanceOf(Reply.NotLeader.class);
  }

  @Test
  void onlyTheLeaderClaimsToLead() {
    TestCluster cluster = cluster().start("n1", "n2", "n3");
    PeerId leader = cluster.leader();
    cluster.write("a");

    assertThat(cluster.ask(leader, List.of(cluster.askWhetherLeader()))).hasOnlyElementsOfType(Reply.Leads.class);
    assertThat(cluster.ask(others(leader).getFirst(), List.of(cluster.askWhetherLeader()))).hasOnlyElementsOfType(Reply.NotLeader.class);
  }

  @Test
  void aLeaderAcceptsNoCommandsDuringATransfer() {
    TestCluster cluster = cluster().start("n1", "n2", "n3");
    PeerId leader = cluster.leader();
    PeerId target = others(leader).getFirst();
    cluster.stop(target);
    TestProbe<ChangeOutcome> operator = TEST_KIT.createTestProbe();

    cluster.send(leader, new RaftPeer.TransferLeadership(target, operator.getRef())); // the target is stopped, so the transfer stays in progress

    assertThat(cluster.ask(leader, List.of(cluster.askWhetherLeader(), cluster.propose("a")))).hasOnlyElementsOfType(Reply.NotLeader.class);
  }

  @Test
  void readsSeeEveryAcknowledgedWrite() {
    TestCluster cluster = cluster().start("n1", "n2", "n3");
    cluster.write("a");

    List<Reply> replies =
        cluster.ask(cluster.leader(), List.of(cluster.read(), cluster.leaseRead(), cluster.staleRead(), cluster.read()));

    assertThat(replies).extracting(TestCluster::text).containsOnly("a;");
  }

  @Test
  void theOthersElectANewLeaderIfTheLeaderIsIsolated() {
    TestCluster cluster = cluster().start("n1", "n2", "n3");
    cluster.write("a");
    PeerId old = cluster.leader();

    cluster.cut(old);
    PeerId next = cluster.leader();
    cluster.write("b");
    cluster.heal();

    assertThat(next).isNotEqualTo(old);
    cluster.awaitState(old, "a;b;");
  }

  @Test
  void aLeaderThatLosesItsMajorityReportsUnknownOutcomes() {
    TestCluster cluster = cluster().start("n1", "n2", "n3");
    PeerId leader = cluster.leader();
    TestProbe<Replies> client = cluster.clientProbe();

    cluster.cut(leader);
    cluster.send(leader, new Requests(List.of(cluster.propose("lost")), client.getRef()));
    cluster.awaitStatus(leader, status -> status.inFlightBytes() > 0);
    cluster.checkQuorum();

    assertThat(TestCluster.replies(client, 1)).hasOnlyElementsOfType(Reply.OutcomeUnknown.class);
    cluster.write("b");
    cluster.heal();
    cluster.awaitState(leader, "b;");
  }

  @Test
  void replicasRestartWithTheirLogs() {
    TestCluster cluster = cluster().start("n1", "n2", "n3");
    cluster.write("a", "b");

    for (PeerId peer : TestCluster.peers("n1", "n2", "n3")) {
      cluster.stop(peer);
    }
    cluster.start("n1", "n2", "n3");
    cluster.write("c");

    assertThat(TestCluster.text(cluster.ask(cluster.leader(), List.of(cluster.read())).getFirst())).isEqualTo("a;b;c;");
  }

  @Test
  void aSnapshotReplacesTheLogBeforeIt() {
    TestCluster cluster = cluster("flotilla.raft.snapshot-after-entries = 10", "flotilla.raft.log-cache-size = 0").start("n1");
    String expected = writeMany(cluster, 25);
    ReplicaStatus status = cluster.awaitStatus(N1, it -> it.snapshotIndex() >= 10);

    cluster.stop(N1);
    cluster.start("n1");
    cluster.leader();

    assertThat(status.logSizeBytes()).isLessThan(25 * 32);
    assertThat(cluster.status(N1).snapshotIndex()).isGreaterThanOrEqualTo(status.snapshotIndex());
    assertThat(TestCluster.text(cluster.ask(N1, List.of(cluster.read())).getFirst())).isEqualTo(expected);
  }

  @Test
  void aReplicaReclaimsWithASnapshotThatFitsAndHasANewIndex() {
    TestCluster cluster = cluster().start("n1");
    String expected = writeMany(cluster, 25);
    long index = cluster.awaitStatus(N1, it -> it.lastApplied() == it.lastIndex()).lastIndex();

    assertThat(cluster.reclaim(N1, OptionalLong.empty(), Long.MAX_VALUE)).isEqualTo(Reclamation.Status.DONE);
    assertThat(cluster.reclaim(N1, OptionalLong.of(index), 0)).isEqualTo(Reclamation.Status.NO_ROOM);
    assertThat(cluster.status(N1).snapshotIndex()).isZero();
    assertThat(cluster.reclaim(N1, OptionalLong.of(index), Long.MAX_VALUE)).isEqualTo(Reclamation.Status.DONE);
    assertThat(cluster.status(N1).snapshotIndex()).isEqualTo(index);
    assertThat(cluster.reclaim(N1, OptionalLong.of(index + 1), Long.MAX_VALUE)).isEqualTo(Reclamation.Status.NEEDS_ENTRY);

    cluster.stop(N1);
    cluster.start("n1").awaitState(N1, expected);
  }

  @Test
  void aReplicaWithoutSnapshotsRefusesToReclaim() {
    TestCluster cluster = cluster("flotilla.raft.snapshot-after-entries = 0").start("n1");
    cluster.write("a");

    assertThat(cluster.reclaim(N1, OptionalLong.of(1), Long.MAX_VALUE)).isEqualTo(Reclamation.Status.SNAPSHOTS_OFF);
  }

  @Test
  void aFollowerThatWasStoppedCatchesUpFromTheLog() {
    TestCluster cluster = cluster().start("n1", "n2", "n3");
    PeerId away = others(cluster.leader()).getFirst();

    cluster.stop(away);
    String expected = writeMany(cluster, 50);
    cluster.start(away, Membership.NONE);

    cluster.awaitState(away, expected);
    assertThat(cluster.sent()).noneMatch(RaftMessage.InstallSnapshot.class::isInstance);
  }

  @Test
  void aFollowerGetsOldEntriesFromTheJournal() {
    TestCluster cluster = cluster("flotilla.raft.snapshot-after-entries = 10", "flotilla.raft.log-cache-size = 0",
        "flotilla.raft.catch-up-message-size = 1 KiB").start("n1", "n2", "n3");
    PeerId leader = cluster.leader();
    PeerId away = others(leader).getFirst();
    others(leader).forEach(cluster::awaitAcknowledgement);

    String expected = writeManyWithout(away, cluster, leader, 200);

    cluster.awaitState(away, expected);
    assertThat(cluster.sent()).noneMatch(RaftMessage.InstallSnapshot.class::isInstance);
  }

  /** Such a follower may be a new replica, and the first membership is in the snapshot but in no entry. */
  @Test
  void aFollowerWithoutEntriesGetsASnapshotAlthoughTheJournalIsComplete() {
    TestCluster cluster = cluster("flotilla.raft.snapshot-after-entries = 10", "flotilla.raft.log-cache-size = 0");
    PeerId away = PeerId.of("n3");
    cluster.cut(away);
    cluster.start("n1", "n2", "n3");

    String expected = writeManyWithout(away, cluster, cluster.leader(), 40);

    cluster.awaitState(away, expected);
    assertThat(cluster.sent()).anyMatch(RaftMessage.InstallSnapshot.class::isInstance);
  }

  @Test
  void aFollowerThatIsFarBehindGetsASnapshot() {
    TestCluster cluster = cluster("flotilla.raft.snapshot-after-entries = 10", "flotilla.raft.log-cache-size = 0",
        "flotilla.raft.retain-log-size = 0", "flotilla.raft.catch-up-message-size = 1 KiB").start("n1", "n2", "n3");
    PeerId leader = cluster.leader();
    PeerId away = others(leader).getFirst();

    String expected = writeManyWithout(away, cluster, leader, 500);

    cluster.awaitState(away, expected);
    assertThat(cluster.sent()).filteredOn(RaftMessage.InstallSnapshot.class::isInstance).hasSizeGreaterThan(2);
    cluster.stop(away);
    cluster.start(away, Membership.NONE);
    cluster.awaitState(away, expected);
  }

  @Test
  void writesContinueIfASnapshotCannotBeSaved() {
    TestCluster cluster = cluster("flotilla.raft.snapshot-after-entries = 10");
    InMemorySnapshotStore.FAILING.put(cluster.persistenceId(N1), new IOException("simulated full disk"));

    cluster.start("n1");
    String expected = writeMany(cluster, 30);

    assertThat(cluster.state(N1)).isEqualTo(expected);
    assertThat(cluster.status(N1).snapshotIndex()).isZero();
  }

  @Test
  void aGroupGrowsToFiveReplicasAndShrinksToThree() {
    TestCluster cluster = cluster().start("n1", "n2", "n3");
    cluster.write("a");
    cluster.start(PeerId.of("n4"), Membership.NONE);
    cluster.start(PeerId.of("n5"), Membership.NONE);

    Set<PeerId> five = TestCluster.peers("n1", "n2", "n3", "n4", "n5");
    assertThat(cluster.changeMembership(cluster.anyLeader(), five)).isInstanceOf(ChangeOutcome.Done.class);
    cluster.write("b");
    for (PeerId peer : five) {
      cluster.awaitState(peer, "a;b;");
    }

    Set<PeerId> three = TestCluster.peers("n3", "n4", "n5");
    assertThat(cluster.changeMembership(cluster.anyLeader(), three)).isInstanceOf(ChangeOutcome.Done.class);
    cluster.stop(PeerId.of("n1"));
    cluster.stop(PeerId.of("n2"));
    cluster.write("c");
    assertThat(cluster.status(cluster.leader()).membership()).isEqualTo(Membership.ofVoters(three));
    for (PeerId peer : three) {
      cluster.awaitState(peer, "a;b;c;");
    }
  }

  @Test
  void aMessageForAnotherReplicaOfTheNodeIsDropped() {
    TestCluster cluster = cluster().start("n1");
    long term = cluster.status(cluster.leader()).term();
    cluster.send(N1, new RaftPeer.PeerMessage(new PeerId("n1", 5), new RaftMessage.VoteRefused(term + 10, PeerId.of("n2")), true));
    assertThat(cluster.status(N1).term()).isEqualTo(term);
    cluster.send(N1, new RaftPeer.PeerMessage(N1, new RaftMessage.VoteRefused(term + 10, PeerId.of("n2")), true));
    assertThat(cluster.status(N1).term()).isGreaterThan(term);
  }

  @Test
  void theOperatorCanTransferTheLeadership() {
    TestCluster cluster = cluster().start("n1", "n2", "n3");
    PeerId leader = cluster.leader();
    PeerId target = others(leader).getLast();

    assertThat(cluster.transferLeadership(leader, target)).isInstanceOf(ChangeOutcome.Done.class);

    assertThat(cluster.leader()).isEqualTo(target);
    assertThat(cluster.transferLeadership(leader, target)).isInstanceOf(ChangeOutcome.NotLeader.class);
  }

  @Test
  void commandsBeyondTheLimitsAreRefused() {
    TestCluster cluster = cluster("flotilla.raft.max-in-flight-size = 1 MiB", "flotilla.raft.max-command-size = 600000")
        .start("n1");
    cluster.leader();
    String big = "x".repeat(500_000);

    List<Reply> replies = cluster.ask(N1, List.of(cluster.propose(big), cluster.propose(big), cluster.propose(big),
        cluster.propose(big + big)));

    assertThat(replies.get(0)).isInstanceOf(Reply.Applied.class);
    assertThat(replies.get(1)).isInstanceOf(Reply.Applied.class);
    assertThat(replies.get(2)).isEqualTo(new Reply.Overloaded(replies.get(2).requestId(), false));
    assertThat(replies.get(3)).isEqualTo(new Reply.TooLarge(replies.get(3).requestId(), 600_000));
    cluster.awaitStatus(N1, status -> status.inFlightBytes() == 0);
    assertThat(cluster.ask(N1, List.of(cluster.propose(big)))).hasOnlyElementsOfType(Reply.Applied.class);
  }

  @Test
  void aFullStateMachineAcceptsOnlyCommandsThatReclaimMemory() {
    TestCluster cluster = cluster("flotilla.raft.max-state-size = 100").start("n1");
    cluster.write("x".repeat(60));
    cluster.awaitStatus(N1, status -> status.stateSizeBytes() > 60);

    List<Reply> replies = cluster.ask(N1,
        List.of(cluster.propose("y".repeat(60)), new Request.Propose(1_000, "less".getBytes(UTF_8), true)));

    assertThat(replies.get(0)).isEqualTo(new Reply.Overloaded(replies.get(0).requestId(), true));
    assertThat(replies.get(1)).isInstanceOf(Reply.Applied.class);
  }

  @Test
  void aCommandAtWhichTheStateMachineFailsHasNoEffect() {
    TestCluster cluster = cluster("flotilla.raft.max-restarts = 0").start("n1");
    cluster.leader();

    List<Reply> replies = cluster.ask(N1,
        List.of(cluster.propose("a"), cluster.propose("boom"), cluster.propose("crash"), cluster.propose("b")));

    assertThat(replies).extracting(Reply::getClass)
        .containsExactly(Reply.Applied.class, Reply.Failed.class, Reply.Failed.class, Reply.Applied.class);
    assertThat(cluster.state(N1)).isEqualTo("a;b;");
  }

  @Test
  void aFailedQueryAffectsOnlyItsClient() {
    TestCluster cluster = cluster().start("n1");
    cluster.write("a");
    Request boom = new Request.Read(1_000, "boom".getBytes(UTF_8));

    List<Reply> replies = cluster.ask(N1, List.of(cluster.read(), boom));

    assertThat(replies).extracting(Reply::getClass).containsExactly(Reply.Answered.class, Reply.Failed.class);
    assertThat(cluster.status(N1).role()).isEqualTo("leader");
    cluster.awaitStatus(N1, status -> status.waitingReads() == 0);
  }

  @Test
  void aLongQueryWaitsForAChange() {
    TestCluster cluster = cluster("flotilla.raft.max-parked-queries = 1").start("n1");
    cluster.write("a");
    TestProbe<Replies> client = TEST_KIT.createTestProbe();
    Request untilB = new Request.Read(1_000, Request.ReadMode.LINEARIZABLE, "until b".getBytes(UTF_8), 60_000);
    Request untilC = new Request.Read(1_001, Request.ReadMode.LINEARIZABLE, "until c".getBytes(UTF_8), 60_000);

    cluster.send(N1, new Requests(List.of(untilB, untilC), client.getRef()));
    assertThat(client.receiveMessage().replies()).containsExactly(new Reply.Overloaded(1_001, false));
    cluster.write("b");
    assertThat(client.receiveMessage().replies()).satisfiesExactly(reply ->
        assertThat(reply).isInstanceOfSatisfying(Reply.Answered.class, it -> assertThat(new String(it.result(), UTF_8)).isEqualTo("a;b;")));

    cluster.send(N1, new Requests(List.of(new Request.Read(1_002, Request.ReadMode.LINEARIZABLE, "until c".getBytes(UTF_8), 10)), client.getRef()));
    assertThat(client.receiveMessage().replies()).containsExactly(new Reply.NotYet(1_002));
  }

  @Test
  void aStoppedReplicaRefusesRequestsAndCanBeStartedAgain() {
    TestCluster cluster = cluster().start("n1");
    cluster.write("a");
    TestProbe<ReplicaSupervisor.Stopped> operator = TEST_KIT.createTestProbe();

    cluster.supervisor(N1).tell(new ReplicaSupervisor.Stop(operator.getRef()));
    String groupId = operator.receiveMessage().groupId();
    assertThat(cluster.ask(N1, List.of(cluster.propose("b")))).hasOnlyElementsOfType(Reply.NotLeader.class);
    assertThat(cluster.status(N1).role()).isEqualTo("stopped");
    cluster.supervisor(N1).tell(new ReplicaSupervisor.Stop(operator.getRef())); // a second Stop is answered too
    assertThat(operator.receiveMessage().groupId()).isEqualTo(groupId);

    cluster.supervisor(N1).tell(new ReplicaSupervisor.Start(cluster.replica(N1, Membership.ofVoters(TestCluster.peers("n1")))));
    cluster.write("c");
    assertThat(cluster.state(N1)).isEqualTo("a;c;");
  }

  @Test
  void aReplicaRestartsUntilItsDiskWorksAgain() {
    TestCluster cluster = cluster("flotilla.raft.restart-backoff-min = 10 ms",
        "flotilla.raft.restart-backoff-max = 20 ms", "flotilla.raft.max-restarts = 1000").start("n1");
    cluster.write("a");
    TestProbe<Replies> client = cluster.clientProbe();

    InMemoryJournal.FAILING.add(cluster.persistenceId(N1));
    cluster.send(N1, new Requests(List.of(cluster.propose("lost")), client.getRef()));
    cluster.awaitStatus(N1, status -> !status.role().equals("leader")); // it cannot even store a vote for itself
    InMemoryJournal.FAILING.remove(cluster.persistenceId(N1));

    cluster.write("b");
    assertThat(cluster.state(N1)).isEqualTo("a;b;");
  }

  @Test
  void aReplicaStaysStoppedAfterTooManyFailures() {
    TestCluster cluster = cluster("flotilla.raft.restart-backoff-min = 1 ms",
        "flotilla.raft.restart-backoff-max = 2 ms", "flotilla.raft.max-restarts = 2").start("n1");
    cluster.write("a");

    InMemoryJournal.FAILING.add(cluster.persistenceId(N1));
    cluster.send(N1, new Requests(List.of(cluster.propose("lost")), cluster.clientProbe().getRef()));

    assertThat(cluster.awaitFailure().cause()).hasMessageContaining("log");
    assertThat(cluster.ask(N1, List.of(cluster.propose("b")))).hasOnlyElementsOfType(Reply.NotLeader.class);
    InMemoryJournal.FAILING.remove(cluster.persistenceId(N1));
    cluster.supervisor(N1).tell(new ReplicaSupervisor.Start(cluster.replica(N1, Membership.NONE)));
    cluster.write("c");
    assertThat(cluster.state(N1)).isEqualTo("a;c;");
  }

  private static List<PeerId> others(PeerId leader) {
    return TestCluster.peers("n1", "n2", "n3").stream().filter(peer -> !peer.equals(leader)).toList();
  }

  /** Writes while one follower is isolated, until the leader's snapshot covers most of the writes. */
  private static String writeManyWithout(PeerId away, TestCluster cluster, PeerId leader, int writes) {
    cluster.cut(away);
    String expected = writeMany(cluster, writes) + writeUntilSnapshot(cluster, leader, writes / 2);
    cluster.heal();
    return expected;
  }

  /** Only an applied entry begins a snapshot. So if the previous snapshot was slow, waiting alone would not bring another. */
  private static String writeUntilSnapshot(TestCluster cluster, PeerId leader, long afterIndex) {
    StringBuilder written = new StringBuilder();
    cluster.awaitStatus(leader, status -> {
      if (status.snapshotIndex() <= afterIndex) {
        written.append(writeMany(cluster, 1));
      }
      return status.snapshotIndex() > afterIndex;
    });
    return written.toString();
  }

  private static String writeMany(TestCluster cluster, int count) {
    StringBuilder expected = new StringBuilder();
    IntStream.range(0, count).forEach(i -> {
      cluster.write("command-" + i);
      expected.append("command-").append(i).append(';');
    });
    return expected.toString();
  }
}
