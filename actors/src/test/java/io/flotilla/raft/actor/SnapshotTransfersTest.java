package io.flotilla.raft.actor;

import io.flotilla.raft.EntryLog;
import io.flotilla.raft.Membership;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.RaftState;
import java.util.Optional;
import java.util.SplittableRandom;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

class SnapshotTransfersTest {
  private static final ActorTestKit TEST_KIT = ActorTestKit.create("snapshot-transfers-test", TestCluster.config());

  private final TestProbe<RaftLog.Command> log = TEST_KIT.createTestProbe();

  @AfterAll
  static void shutDown() {
    TEST_KIT.shutdownTestKit();
  }

  /** A crash between a snapshot and its event leaves the journal's sequence number for the next snapshot. */
  @Test
  void anOldSnapshotWithFilesIsDeletedUnlessTheNewOneHasItsSequenceNumber() {
    save(withFiles(10, 5), withFiles(20, 5), withFiles(30, 6), withFiles(40, 7));

    log.expectMessage(new RaftLog.Command.DeleteSnapshot(5));
    log.expectMessage(new RaftLog.Command.DeleteSnapshot(6));
  }

  private static SavedSnapshot withFiles(long lastIncludedIndex, long sequenceNr) {
    return new SavedSnapshot(lastIncludedIndex, 1, Membership.NONE, sequenceNr, true);
  }

  private void save(SavedSnapshot... snapshots) {
    RaftGroupSettings settings = RaftGroupSettings.from(TEST_KIT.system().settings().config());
    ReplicaSpec replica = new ReplicaSpec("g1", PeerId.of("n1"), Membership.NONE, settings, AppendMachine::new, _ -> { },
        InMemoryJournal.archive(), InMemorySnapshotStore.archive(), TemporarySpool.create(), RaftClock.system(), new SplittableRandom(1));
    RaftState follower = RaftState.restored(replica.self(), settings.raft(), 1, Optional.empty(), EntryLog.empty(Membership.NONE));
    TEST_KIT.spawn(Behaviors.<RaftPeer.Command>setup(context -> Behaviors.withTimers(timers -> {
      SnapshotTransfers transfers = new SnapshotTransfers(context, timers, replica, log.getRef(), _ -> false);
      for (SavedSnapshot snapshot : snapshots) {
        transfers.onSaved(follower, snapshot);
      }
      return Behaviors.empty();
    })));
  }
}
