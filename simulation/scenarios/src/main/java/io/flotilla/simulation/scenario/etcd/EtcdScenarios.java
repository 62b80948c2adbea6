package io.flotilla.simulation.scenario.etcd;

import io.flotilla.simulation.scenario.Scenario;
import java.util.List;

/** The scenarios of etcd's API. */
public final class EtcdScenarios {
  private EtcdScenarios() {}

  public static List<Scenario> all() {
    return List.of(
        new Scenario("ET1", "WritesThroughAnElection", KeyScenarios::writesThroughAnElection),
        new Scenario("ET2", "ListDuringWrites", KeyScenarios::listDuringWrites),
        new Scenario("ET3", "FullEtcdGroup", KeyScenarios::fullGroup),
        new Scenario("ET4", "SlowWatchers", WatchScenarios::slowWatchers),
        new Scenario("ET5", "ProgressRequests", WatchScenarios::progressRequests),
        new Scenario("ET6", "WatchAtTheFloor", WatchScenarios::watchAtTheFloor),
        new Scenario("ET7", "LargeRevisions", WatchScenarios::largeRevisions),
        new Scenario("ET8", "WatchersAtACutOffNode", WatchScenarios::cutOffNode),
        new Scenario("ET9", "LeasesThroughElections", LeaseScenarios::throughElections),
        new Scenario("ET10", "QueueOfALock", LeaseScenarios::queueOfALock),
        new Scenario("ET11", "EtcdBackupAndRestore", world -> new RestoreScenario(world).play()),
        new Scenario("ET12", "ObserverOfAQuietElection", LeaseScenarios::observerOfAQuietElection),
        new Scenario("ET13", "EtcdSnapshots", OperatorScenarios::snapshotsDuringWrites),
        new Scenario("ET14", "TheLastEtcdNode", OperatorScenarios::lastNode),
        new Scenario("ET15", "MovedEtcdLeader", OperatorScenarios::movedLeader),
        new Scenario("ET16", "DescendingRanges", KeyScenarios::descendingRanges),
        new Scenario("ET17", "LargeDeletionAtTheFloor", KeyScenarios::largeDeletionAtTheFloor),
        new Scenario("ET18", "LeaseOfAnotherUser", world -> new ForeignLeaseScenario(world).play()),
        new Scenario("ET19", "HashOfOwnReplica", world -> new HashScenario(world).play()),
        new Scenario("ET20", "RoundTripsOfEtcd", world -> new RoundTripScenario(world).play()),
        new Scenario("ET21", "ClientsOfALaggingNode", WatchScenarios::laggingNode),
        new Scenario("ET22", "SerializableReadsSeeOwnWrites", OwnWritesScenario::play),
        new Scenario("ET23", "QuietUserBesideAFlood", world -> new AdmissionScenarios(world).quietUserBesideAFlood()),
        new Scenario("ET24", "FloodWithoutAMajority", world -> new AdmissionScenarios(world).floodWithoutAMajority()),
        new Scenario("ET25", "FloodAtAPausedNode", world -> new AdmissionScenarios(world).floodAtAPausedNode()),
        new Scenario("ET26", "QuotaOfEtcdKeys", QuotaScenario::play),
        new Scenario("ET27", "WatchAtTheFloorUnderAQuota", QuotaScenario::watchAtTheFloor));
  }

  public static Scenario swarm() {
    return new Scenario("SWARM20", "Etcd", world -> new EtcdSwarm(world).play());
  }
}
