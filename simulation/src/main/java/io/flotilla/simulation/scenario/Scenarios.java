package io.flotilla.simulation.scenario;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** All scenarios, grouped by family, in the order of the suites. */
public final class Scenarios {
  private static final List<Scenario> ALL = Stream.of(
      NetworkScenarios.all(), KvServerScenarios.all(), LockScenarios.all(), ExactlyOnceScenarios.all(), RaftElectionScenarios.all(),
      RaftLogScenarios.all(), RaftPersistenceScenarios.all(), RaftSnapshotScenarios.all(), StateMachineScenarios.all(),
      ReplicatedKvScenarios.all(), ReplicatedKvDirectedScenarios.all(), LeaderPitfallScenarios.all(),
      SnapshotPitfallScenarios.all(), CatchUpScenarios.all(), NarrowLinkScenarios.all(), DiskPitfallScenarios.all(), FullDiskScenarios.all(), LogPitfallScenarios.all(),
      ReadPitfallScenarios.all(),
      StorePitfallScenarios.all(), SessionPitfallScenarios.all(), RouterPitfallScenarios.all(), ClusterScenarios.all(), RestScenarios.all(),
      IdentityScenarios.all(), UpgradeScenarios.all(),
      ShardScenarios.all(), MoverScenarios.all(), MovePitfallScenarios.all(), ControllerScenarios.all(), PlacementScenarios.all(),
      CoordinationScenarios.all(), TransactionFailures.all(), TransactionScenarios.all(), MapReduceScenarios.all(),
      List.of(AccessScenario.scenario(), Playground.scenario()))
      .flatMap(List::stream).toList();

  private Scenarios() {}

  public static List<Scenario> all() {
    return ALL;
  }

  public static List<Scenario> withSwarms() {
    return Stream.concat(ALL.stream(), Swarm.all().stream()).toList();
  }

  /** Finds a scenario or a swarm by its id or title, ignoring case. */
  public static Optional<Scenario> find(String name) {
    return withSwarms().stream().filter(scenario -> scenario.id().equalsIgnoreCase(name) || scenario.title().equalsIgnoreCase(name)).findFirst();
  }
}
