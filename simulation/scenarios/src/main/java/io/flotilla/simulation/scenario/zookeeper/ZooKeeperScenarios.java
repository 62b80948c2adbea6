package io.flotilla.simulation.scenario.zookeeper;

import io.flotilla.simulation.scenario.Scenario;
import java.util.List;

/** The scenarios of ZooKeeper's protocol. */
public final class ZooKeeperScenarios {
  private static final ZooKeeperStory.Setup USUAL = ZooKeeperStory.Setup.USUAL;
  private static final ZooKeeperStory.Setup FOUR_NODES = USUAL.withNodes(4);
  private static final ZooKeeperStory.Setup SHORT_HISTORY = FOUR_NODES.withHistoryBytes(2_000);
  private static final ZooKeeperStory.Setup SMALL_FRAMES = FOUR_NODES.withMaxFrameBytes(4_096);
  private static final ZooKeeperStory.Setup LOCAL_READS = USUAL.withLocalReads(true);
  private static final ZooKeeperStory.Setup SHORT_LOG =
      USUAL.withConfig("flotilla.raft { snapshot-after-entries = 4, retain-log-size = 0, log-cache-size = 0 }");

  private ZooKeeperScenarios() {}

  public static List<Scenario> all() {
    return List.of(
        new Scenario("ZK1", "TreeLeaderDiesAfterCommit", OrderScenarios::leaderDiesAfterCommit),
        new Scenario("ZK2", "CopyAfterNextRun", OrderScenarios::copyAfterNextRun),
        new Scenario("ZK3", "RunWithoutAnswer", OrderScenarios::noAnswer),
        new Scenario("ZK4", "WriteAfterReconnect", OrderScenarios::writeAfterReconnect),
        new Scenario("ZK5", "PipelinedRuns", OrderScenarios::pipelines),
        new Scenario("ZK6", "FullTree", OrderScenarios::fullGroup),
        new Scenario("ZK7", "ChangeBetweenReadAndWatch", world -> new WatchScenarios(world, FOUR_NODES).changeBetweenReadAndWatch()),
        new Scenario("ZK8", "EventOvertakesAnswer", world -> new WatchScenarios(world, FOUR_NODES).eventOvertakesAnswer()),
        new Scenario("ZK9", "DataBeforeEvent", world -> new WatchScenarios(world, FOUR_NODES).dataBeforeEvent()),
        new Scenario("ZK10", "FeedAtDeposedLeader", world -> new WatchScenarios(world, FOUR_NODES).feedAtDeposedLeader()),
        new Scenario("ZK11", "LeaderForgetsPosition", world -> new WatchScenarios(world, SHORT_HISTORY).leaderForgetsPosition()),
        new Scenario("ZK12", "ReconnectBetweenPieces", world -> new WatchScenarios(world).reconnectBetweenPieces()),
        new Scenario("ZK13", "PagesAndLargeAnswers", world -> new WatchScenarios(world).pagesAndLargeAnswers()),
        new Scenario("ZK14", "GatewayCutOff", SessionScenarios::gatewayCutOff),
        new Scenario("ZK15", "LateOpenAndAttach", SessionScenarios::lateOpenAndAttach),
        new Scenario("ZK16", "WallClocksJump", SessionScenarios::wallClocksJump),
        new Scenario("ZK17", "Sweeps", SessionScenarios::sweeps),
        new Scenario("ZK18", "SessionsSurviveRestart", SessionScenarios::allNodesRestart),
        new Scenario("ZK19", "CrashDuringImport", world -> new ImportScenario(world).play()),
        new Scenario("ZK20", "SocketClosesBehindRequests", OrderScenarios::socketClosesBehindRequests),
        new Scenario("ZK21", "ChildrenInPieces", world -> new WatchScenarios(world, SMALL_FRAMES).childrenInPieces()),
        new Scenario("ZK22", "LargeAnswersOfManySessions", OrderScenarios::largeAnswersOfManySessions),
        new Scenario("ZK23", "StalledNodeBeginsImport", world -> new ImportScenario(world).stalledBegin()),
        new Scenario("ZK24", "FeedAfterSnapshot", world -> new FollowerScenarios(world, SHORT_LOG).feedAfterSnapshot()),
        new Scenario("ZK25", "TreeBackupDuringSnapshot", world -> new FollowerScenarios(world, SHORT_LOG).backupDuringSnapshot()),
        new Scenario("ZK26", "ReadAtLaggingFollower", world -> new FollowerScenarios(world, USUAL).readAfterOtherWrite()),
        new Scenario("ZK27", "LocalReadAfterOwnWrite", world -> new FollowerScenarios(world, LOCAL_READS).readAfterOwnWrite()),
        new Scenario("ZK28", "LocalReadAfterSync", world -> new FollowerScenarios(world, LOCAL_READS).readAfterSync()),
        new Scenario("ZK29", "LocalReadAfterReconnect", world -> new FollowerScenarios(world, LOCAL_READS).readAfterReconnect()),
        new Scenario("ZK30", "LocalReadsWhileCutOff", world -> new FollowerScenarios(world, LOCAL_READS).readsWhileCutOff()),
        new Scenario("ZK31", "LocalDataBeforeEvent", world -> new WatchScenarios(world, LOCAL_READS.withNodes(4)).dataBeforeEvent()),
        new Scenario("ZK32", "MixedBatchAtNextLeader", world -> new MixedBatchScenarios(world).repeatedAtNextLeader()),
        new Scenario("ZK33", "MixedBatchWithLargeReads", world -> new MixedBatchScenarios(world).largeReads()),
        new Scenario("ZK34", "MixedBatchAtFullTree", world -> new MixedBatchScenarios(world).fullGroup()),
        new Scenario("ZK35", "TreeRoundTrips", world -> new RoundTripScenario(world, USUAL).play()),
        new Scenario("ZK36", "TreeRoundTripsWithLocalReads", world -> new RoundTripScenario(world, LOCAL_READS).play()),
        new Scenario("ZK37", "ManyMixedBatchesRepeated", world -> new MixedBatchScenarios(world).manyRepeated()),
        new Scenario("ZK38", "OnlyWatchIsSetAgain", RoundTripScenario::onlyWatchIsSetAgain),
        new Scenario("ZK39", "ThrottledSession", world -> new ThrottledSessions(world).waitAndContinue()),
        new Scenario("ZK40", "SessionThrottledTooLong", world -> new ThrottledSessions(world).waitTooLong()),
        new Scenario("ZK41", "TreeIsRecreated", SessionScenarios::treeIsRecreated),
        new Scenario("ZK42", "MultiOfManyParts", OrderScenarios::multiOfManyParts),
        new Scenario("ZK43", "SubtreeImport", world -> new ImportScenario(world).subtree()),
        new Scenario("ZK44", "RaisedZxid", SessionScenarios::zxidIsRaised));
  }

  public static Scenario swarm() {
    return new Scenario("SWARM11", "ZooKeeper", world -> new ZooKeeperSwarm(world).play());
  }
}
