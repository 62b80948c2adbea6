package io.flotilla.simulation.scenario.zookeeper;

import io.flotilla.simulation.scenario.Scenario;
import java.util.List;

/** The scenarios of ZooKeeper's protocol. */
public final class ZooKeeperScenarios {
  private static final ZooKeeperStory.Setup FOUR_NODES = ZooKeeperStory.Setup.USUAL.withNodes(4);
  private static final ZooKeeperStory.Setup SHORT_HISTORY = ZooKeeperStory.Setup.USUAL.withHistoryBytes(2_000);
  private static final ZooKeeperStory.Setup SMALL_FRAMES = ZooKeeperStory.Setup.USUAL.withMaxFrameBytes(4_096);

  private ZooKeeperScenarios() {}

  public static List<Scenario> all() {
    return List.of(
        new Scenario("ZK1", "TreeLeaderDiesAfterCommit", OrderScenarios::leaderDiesAfterCommit),
        new Scenario("ZK2", "CopyAfterNextRun", OrderScenarios::copyAfterNextRun),
        new Scenario("ZK3", "RunWithoutAnswer", OrderScenarios::noAnswer),
        new Scenario("ZK4", "WriteAfterReconnect", OrderScenarios::writeAfterReconnect),
        new Scenario("ZK5", "PipelinedRuns", OrderScenarios::pipelines),
        new Scenario("ZK6", "FullTree", OrderScenarios::fullGroup),
        new Scenario("ZK7", "ChangeBetweenReadAndWatch", world -> new WatchScenarios(world).changeBetweenReadAndWatch()),
        new Scenario("ZK8", "EventOvertakesAnswer", world -> new WatchScenarios(world).eventOvertakesAnswer()),
        new Scenario("ZK9", "DataBeforeEvent", world -> new WatchScenarios(world).dataBeforeEvent()),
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
        new Scenario("ZK23", "StalledNodeBeginsImport", world -> new ImportScenario(world).stalledBegin()));
  }

  public static Scenario swarm() {
    return new Scenario("SWARM11", "ZooKeeper", world -> new ZooKeeperSwarm(world).play());
  }
}
