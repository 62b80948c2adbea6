package io.flotilla.simulation.scenario.all;

import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.scenario.backup.BackupScenarios;
import io.flotilla.simulation.scenario.backup.RestoreScenarios;
import io.flotilla.simulation.scenario.cache.CacheScenarios;
import io.flotilla.simulation.scenario.cluster.AccessScenario;
import io.flotilla.simulation.scenario.cluster.CheckScenarios;
import io.flotilla.simulation.scenario.cluster.ClusterScenarios;
import io.flotilla.simulation.scenario.cluster.ControllerScenarios;
import io.flotilla.simulation.scenario.cluster.CopyScenarios;
import io.flotilla.simulation.scenario.cluster.IdentityScenarios;
import io.flotilla.simulation.scenario.cluster.MachineScenarios;
import io.flotilla.simulation.scenario.cluster.MovePitfallScenarios;
import io.flotilla.simulation.scenario.cluster.MoverScenarios;
import io.flotilla.simulation.scenario.cluster.PlacementScenarios;
import io.flotilla.simulation.scenario.cluster.QuotaScenarios;
import io.flotilla.simulation.scenario.cluster.RecoveryScenarios;
import io.flotilla.simulation.scenario.cluster.RestScenarios;
import io.flotilla.simulation.scenario.cluster.RolloutScenarios;
import io.flotilla.simulation.scenario.cluster.ShardScenarios;
import io.flotilla.simulation.scenario.cluster.UpgradeScenarios;
import io.flotilla.simulation.scenario.cluster.WitnessFailures;
import io.flotilla.simulation.scenario.cluster.WitnessPlacement;
import io.flotilla.simulation.scenario.coordination.CoordinationScenarios;
import io.flotilla.simulation.scenario.etcd.EtcdScenarios;
import io.flotilla.simulation.scenario.files.FileScenarios;
import io.flotilla.simulation.scenario.kv.ExactlyOnceScenarios;
import io.flotilla.simulation.scenario.kv.FullDiskScenarios;
import io.flotilla.simulation.scenario.kv.KvServerScenarios;
import io.flotilla.simulation.scenario.kv.LockScenarios;
import io.flotilla.simulation.scenario.kv.Playground;
import io.flotilla.simulation.scenario.kv.ReadPitfallScenarios;
import io.flotilla.simulation.scenario.kv.ReplicatedKvDirectedScenarios;
import io.flotilla.simulation.scenario.kv.ReplicatedKvScenarios;
import io.flotilla.simulation.scenario.kv.RouterPitfallScenarios;
import io.flotilla.simulation.scenario.kv.SessionPitfallScenarios;
import io.flotilla.simulation.scenario.kv.StallScenarios;
import io.flotilla.simulation.scenario.kv.StateMachineScenarios;
import io.flotilla.simulation.scenario.kv.StorePitfallScenarios;
import io.flotilla.simulation.scenario.kv.StoreRoundTrips;
import io.flotilla.simulation.scenario.mapreduce.MapReduceScenarios;
import io.flotilla.simulation.scenario.raft.CatchUpScenarios;
import io.flotilla.simulation.scenario.raft.DiskPitfallScenarios;
import io.flotilla.simulation.scenario.raft.LeaderPitfallScenarios;
import io.flotilla.simulation.scenario.raft.LogPitfallScenarios;
import io.flotilla.simulation.scenario.raft.LostHalfScenarios;
import io.flotilla.simulation.scenario.raft.NarrowLinkScenarios;
import io.flotilla.simulation.scenario.raft.NetworkScenarios;
import io.flotilla.simulation.scenario.raft.QuorumPitfallScenarios;
import io.flotilla.simulation.scenario.raft.RaftElectionScenarios;
import io.flotilla.simulation.scenario.raft.RaftLessons;
import io.flotilla.simulation.scenario.raft.RaftLogScenarios;
import io.flotilla.simulation.scenario.raft.RaftPersistenceScenarios;
import io.flotilla.simulation.scenario.raft.RaftSnapshotScenarios;
import io.flotilla.simulation.scenario.raft.RarePitfallScenarios;
import io.flotilla.simulation.scenario.raft.SlowSyncScenarios;
import io.flotilla.simulation.scenario.raft.SnapshotPitfallScenarios;
import io.flotilla.simulation.scenario.raft.WitnessScenarios;
import io.flotilla.simulation.scenario.reads.FollowerCommitScenarios;
import io.flotilla.simulation.scenario.reads.LocalReplicaScenarios;
import io.flotilla.simulation.scenario.reads.ReadIndexScenarios;
import io.flotilla.simulation.scenario.records.ClusterSpillScenarios;
import io.flotilla.simulation.scenario.records.SpillScenarios;
import io.flotilla.simulation.scenario.register.RegisterScenarios;
import io.flotilla.simulation.scenario.restore.ChangedValues;
import io.flotilla.simulation.scenario.table.TableScenarios;
import io.flotilla.simulation.scenario.transaction.AddScenarios;
import io.flotilla.simulation.scenario.transaction.QueueScenarios;
import io.flotilla.simulation.scenario.transaction.RangeScenarios;
import io.flotilla.simulation.scenario.transaction.SalvageScenario;
import io.flotilla.simulation.scenario.transaction.TransactionFailures;
import io.flotilla.simulation.scenario.transaction.TransactionScenarios;
import io.flotilla.simulation.scenario.zookeeper.ZooKeeperScenarios;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** All scenarios, grouped by family, in the order of the suites. */
public final class Scenarios {
  private static final List<Scenario> ALL = Stream.of(
      NetworkScenarios.all(), KvServerScenarios.all(), LockScenarios.all(), ExactlyOnceScenarios.all(), RaftElectionScenarios.all(),
      RaftLogScenarios.all(), RaftPersistenceScenarios.all(), RaftSnapshotScenarios.all(), StateMachineScenarios.all(), RecoveryScenarios.all(),
      ReplicatedKvScenarios.all(), ReplicatedKvDirectedScenarios.all(), LeaderPitfallScenarios.all(), QuorumPitfallScenarios.all(),
      SnapshotPitfallScenarios.all(), CatchUpScenarios.all(), NarrowLinkScenarios.all(), DiskPitfallScenarios.all(), FullDiskScenarios.all(), LogPitfallScenarios.all(),
      ReadIndexScenarios.all(), LocalReplicaScenarios.all(), FollowerCommitScenarios.all(), RarePitfallScenarios.all(),
      ReadPitfallScenarios.all(), WitnessScenarios.all(), LostHalfScenarios.all(), StallScenarios.all(), SlowSyncScenarios.all(),
      RaftLessons.all(),
      StorePitfallScenarios.all(), SessionPitfallScenarios.all(), RouterPitfallScenarios.all(), ClusterScenarios.all(), RestScenarios.all(),
      IdentityScenarios.all(), CopyScenarios.all(), UpgradeScenarios.all(), RolloutScenarios.all(), MachineScenarios.all(),
      ShardScenarios.all(), MoverScenarios.all(), MovePitfallScenarios.all(), ControllerScenarios.all(), PlacementScenarios.all(),
      CoordinationScenarios.all(), TransactionFailures.all(), TransactionScenarios.all(), QueueScenarios.all(),
      MapReduceScenarios.all(),
      RangeScenarios.all(), CheckScenarios.all(),
      WitnessFailures.all(), WitnessPlacement.all(), WithWitness.scenarios(), RegisterScenarios.all(),
      SpillScenarios.all(), ClusterSpillScenarios.all(), ChangedValues.all(),
      BackupScenarios.all(), RestoreScenarios.all(),
      List.of(AccessScenario.scenario(), Playground.scenario(), SalvageScenario.scenario(), StoreRoundTrips.scenario()), AddScenarios.all(),
      CacheScenarios.all(), ZooKeeperScenarios.all(), TableScenarios.all(), FileScenarios.all(), EtcdScenarios.all(),
      QuotaScenarios.all())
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
