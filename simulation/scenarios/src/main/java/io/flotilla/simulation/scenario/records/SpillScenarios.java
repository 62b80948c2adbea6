package io.flotilla.simulation.scenario.records;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.simulation.linearizability.Call;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.world.Delay;
import io.flotilla.simulation.world.DiskConditions;
import io.flotilla.simulation.world.LinkConditions;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.SimulatedRecords;
import io.flotilla.simulation.world.SimulatedRecords.Step;
import java.time.Duration;
import java.util.List;

/** One group whose replicas spill their records, while nodes and disks fail. */
public final class SpillScenarios {
  /** A follower catches up from the log. A leader's snapshot would replace a wrong state, and so hide it. */
  private static final String LONG_LOG = "flotilla.raft.retain-log-size = 1 MiB";
  private static final String SMALL_CHUNKS = "flotilla.raft { catch-up-message-size = 1 KiB, log-cache-size = 0 }";
  private static final String SMALL_HEAP =
      "flotilla.raft { max-in-flight-size = 1 MiB, max-state-size = 16 MiB, catch-up-message-size = 128 KiB }";
  private static final DiskConditions HUNDRED_TIMES_SLOWER =
      new DiskConditions(Delay.millis(8, 20), Delay.millis(2, 10), DiskConditions.Space.ENOUGH);

  private SpillScenarios() {}

  public static List<Scenario> all() {
    return List.of(
        SpillStory.of("RD1", "CrashDuringSpill", LONG_LOG, SpillScenarios::crashDuringSpill),
        SpillStory.of("RD2", "CrashDuringInstall", SMALL_CHUNKS, SpillScenarios::crashDuringInstall),
        SpillStory.of("RD3", "LongTransfer", SMALL_CHUNKS, SpillScenarios::longTransfer),
        SpillStory.of("RD4", "SlowFollower", SMALL_HEAP, SpillScenarios::slowFollower),
        SpillStory.of("RD5", "FullDiskDuringSpill", LONG_LOG, SpillScenarios::fullDisk),
        SpillStory.of("RD6", "FailedRead", LONG_LOG, SpillScenarios::failedRead),
        SpillStory.of("RD7", "DamagedFile", LONG_LOG, SpillScenarios::damagedFile));
  }

  /** The disk is slow, so that the replica applies many entries between a freeze and the end of its spill. */
  private static void crashDuringSpill(SpillStory story) {
    Node node = story.world.node("n1");
    node.disk().become(HUNDRED_TIMES_SLOWER);
    story.startWriting();
    for (Step step : List.of(Step.CREATE, Step.WRITE, Step.CHECKPOINT, Step.KEEP, Step.WRITE, Step.CHECKPOINT, Step.KEEP)) {
      Spills.await(node, step);
      Spills.restart(node);
    }
    Spills.await(node, Step.OPEN);
    Spills.restart(node);
    story.expectConvergence();
  }

  private static void crashDuringInstall(SpillStory story) {
    Node node = story.world.node("n3");
    for (Step step : List.of(Step.RECEIVE, Step.APPEND, Step.VERIFY, Step.KEEP, Step.OPEN)) {
      story.leaveBehind(node);
      if (step == Step.KEEP || step == Step.OPEN) { // A restart takes these steps too.
        Spills.await(node, Step.VERIFY);
      }
      Spills.await(node, step);
      Spills.restart(node);
      story.expectConvergence();
    }
  }

  /** The leader saves at least twenty snapshots while it sends one, over a link that loses chunks. Then the log must suffice. */
  private static void longTransfer(SpillStory story) {
    Node node = story.world.node("n3");
    story.leaveBehind(node);
    Node leader = story.leaderOnDisk();
    story.world.network().setConditions(leader, node, new LinkConditions(Delay.millis(20, 30), Delay.millis(1, 2), 0.2, 0, 0, 0));
    story.startWriting();
    Spills.await(node, Step.RECEIVE);
    int before = leader.disk().records().count(Step.KEEP);
    Spills.await(node, Step.VERIFY);
    int snapshots = leader.disk().records().count(Step.KEEP) - before;
    require(snapshots >= 20, "Contract", "the transfer outlasts only %d snapshots", snapshots);
    int transfers = node.disk().records().count(Step.RECEIVE);
    story.world.network().setConditions(leader, node, LinkConditions.RELIABLE);
    story.expectConvergence();
    require(node.disk().records().count(Step.RECEIVE) == transfers, "Progress", "%s needs a second snapshot", node);
  }

  /** The others commit far more than the follower's heap could hold. Each new key costs it a read. */
  private static void slowFollower(SpillStory story) {
    story.putAll("", Spills.LIMIT_BYTES);
    Node follower = story.followerOnDisk();
    follower.disk().become(HUNDRED_TIMES_SLOWER);
    Call put = new Call.Put("x".repeat(8 * 1024));
    for (int client = 0; client < 16; client++) {
      String prefix = client + "-";
      story.go(writer -> {
        for (int number = 0; number < 50; number++) {
          writer.insist(prefix + number, put);
        }
      });
    }
    story.stopWriting();
    require(!story.group.converged(), "Contract", "the slow follower has kept up");
    story.expectConvergence();
  }

  /** First only the spill finds the disk full, and the leader keeps serving its frozen tree. Then the log finds it full too. */
  private static void fullDisk(SpillStory story) {
    story.putAll("", Spills.LIMIT_BYTES);
    Node leader = story.leaderOnDisk();
    story.world.advance(Duration.ofSeconds(1));
    story.go(writer -> writer.insist(SpillStory.key(0), new Call.Put("y".repeat(Spills.LIMIT_BYTES))));
    fillDuringSpill(story, leader, story::readAll);
    story.startWriting();
    fillDuringSpill(story, leader, () -> { });
    story.expectConvergence();
  }

  private static void fillDuringSpill(SpillStory story, Node node, Runnable meanwhile) {
    Spills.await(node, Step.WRITE);
    node.disk().become(DiskConditions.FAST.with(DiskConditions.Space.NONE));
    story.world.advance(Duration.ofSeconds(1));
    meanwhile.run();
    node.disk().become(DiskConditions.FAST);
    Spills.await(node, Step.KEEP);
  }

  /** The replica restarts, and applies the entry again. */
  private static void failedRead(SpillStory story) {
    story.putAll("", Spills.LIMIT_BYTES);
    story.startWriting();
    for (Node node : List.of(story.followerOnDisk(), story.leaderOnDisk())) {
      node.disk().records().failNextRead();
      Spills.await(node, Step.OPEN);
    }
    story.expectConvergence();
  }

  /** The leader's replica stops for good, and the other two go on. */
  private static void damagedFile(SpillStory story) {
    story.putAll("", Spills.LIMIT_BYTES);
    Node leader = story.leaderOnDisk();
    SimulatedRecords records = leader.disk().records();
    int opened = records.count(Step.OPEN);
    records.damage();
    story.putAll("", 1);
    story.world.advance(Duration.ofSeconds(15));
    require(!records.isInUse() && records.count(Step.OPEN) == opened, "Contract", "%s goes on with a damaged file", leader);
    leader.crash();
  }
}
