package io.flotilla.cluster.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.host.Reconciliation.Action;
import io.flotilla.cluster.registry.Members;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.cluster.registry.RegistryFixture;
import io.flotilla.cluster.registry.RegistryInput;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class ReconciliationTest {
  private static final Registry THREE = RegistryFixture.threeNodes();

  @Test
  void noActionIsNeededIfTheNodeHasTheDesiredReplicas() {
    assertThat(Reconciliation.plan("n1", THREE, hosted("meta", "g1"))).isEmpty();
  }

  @Test
  void anAddedNodeStartsAnEmptyReplicaWithoutVoters() {
    Registry adding = RegistryFixture.after(THREE, RegistryFixture.register("n4", "folder-n4"), setMembers("n1", "n2", "n3", "n4"));
    assertThat(Reconciliation.plan("n4", adding, Map.of()))
        .containsExactly(new Action.Start(new HostedReplica("g1", 0, adding.number(), new TreeSet<>())));
  }

  @Test
  void aNodeThatLeavesDeletesItsReplicaOnlyOnceTheNewMembershipIsInForce() {
    Registry removing = RegistryFixture.after(THREE, setMembers("n1", "n2"));
    assertThat(Reconciliation.plan("n3", removing, hosted("meta", "g1"))).isEmpty();
    Registry removed = settled(removing);
    assertThat(Reconciliation.plan("n3", removed, hosted("meta", "g1"))).containsExactly(new Action.Remove("g1"));
    assertThat(Reconciliation.plan("n3", removed, hosted("meta"))).containsExactly(new Action.ConfirmRemoved("g1"));
  }

  @Test
  void theFirstNodesOfANewGroupStartItTogether() {
    Registry added = RegistryFixture.after(THREE, new RegistryCommand.AddGroup("g2", new TreeSet<>(List.of("n1", "n2")), "r1", false));
    assertThat(Reconciliation.plan("n2", added, hosted("meta", "g1")))
        .containsExactly(new Action.Start(new HostedReplica("g2", added.number(), added.number(), new TreeSet<>(List.of("n1", "n2")))));
    assertThat(Reconciliation.plan("n3", added, hosted("meta", "g1"))).isEmpty();
  }

  @Test
  void aReplicaThatWasLostWithItsDataIsNotStartedAgain() {
    Registry emptied = RegistryFixture.after(THREE, RegistryFixture.register("n2", "another-folder"));
    assertThat(Reconciliation.plan("n2", emptied, Map.of()))
        .containsExactly(new Action.ReportLost("g1"), new Action.ReportLost("meta"));
  }

  @Test
  void aRepairedNodeStartsNewReplicas() {
    Registry repaired = RegistryFixture.after(THREE, RegistryFixture.register("n2", "another-folder"),
        new RegistryCommand.RepairNode("n2", "another-folder"));
    assertThat(Reconciliation.plan("n2", repaired, Map.of())).containsExactly(
        new Action.Start(new HostedReplica("g1", 0, repaired.number(), new TreeSet<>())),
        new Action.Start(new HostedReplica("meta", 0, repaired.number(), new TreeSet<>())));
  }

  @Test
  void theNodeAndTheRegistryLearnOfEachOthersQuarantines() {
    Registry marked = RegistryFixture.after(THREE, new RegistryInput.ReplicaQuarantined("g1", "n2", 0),
        new RegistryInput.ReplicaQuarantined("meta", "n2", 99));
    assertThat(Reconciliation.quarantines("n2", marked, hosted("g1", "meta"), Set.of("meta")))
        .containsExactlyInAnyOrder(new Action.Quarantine("g1"), new Action.ReportQuarantine("meta"));
    assertThat(Reconciliation.quarantines("n2", marked, hosted("g1", "meta"), Set.of("g1"))).isEmpty();
    assertThat(Reconciliation.plan("n2", marked, hosted("g1", "meta"))).isEmpty();
  }

  /** The disk of n2 was not mounted, so the node was repaired. Then the disk returns with the former replicas. */
  @Test
  void replicasInReturnedDataAreDeletedWhenTheGroupDoesNotNeedThem() {
    Registry back = RegistryFixture.after(THREE, RegistryFixture.register("n2", "another-folder"),
        new RegistryCommand.RepairNode("n2", "another-folder"),
        RegistryFixture.register("n2", "folder-n2"));
    assertThat(Reconciliation.plan("n2", back, hosted("meta", "g1")))
        .containsExactly(new Action.ReportLost("g1"), new Action.ReportLost("meta"));

    Registry settled = RegistryFixture.after(settled(back), new RegistryCommand.MembersInForce("meta", back.groups().get("meta").desiredNumber()));
    assertThat(Reconciliation.plan("n2", settled, hosted("meta", "g1"))).containsExactly(new Action.Remove("g1"), new Action.Remove("meta"));
    assertThat(Reconciliation.plan("n2", settled, Map.of())).containsExactly(new Action.ReportLost("g1"), new Action.ReportLost("meta"));

    Registry repairedAgain = RegistryFixture.after(back, new RegistryCommand.RepairNode("n2", "folder-n2"));
    assertThat(Reconciliation.plan("n2", repairedAgain, hosted("meta", "g1")))
        .containsExactly(new Action.Remove("g1"), new Action.Remove("meta"));
  }

  @Test
  void replicasOfARemovedGroupAreDeleted() {
    Registry removed = RegistryFixture.after(THREE,
        new RegistryCommand.AddGroup("g2", new TreeSet<>(List.of("n1", "n2")), "r1", false), new RegistryCommand.RemoveGroup("g2"));
    assertThat(Reconciliation.plan("n1", removed, hosted("meta", "g1", "g2"))).containsExactly(new Action.Remove("g2"));
  }

  private static RegistryCommand setMembers(String... voters) {
    return new RegistryCommand.SetMembers("g1", Members.ofVoters(List.of(voters)));
  }

  private static Registry settled(Registry registry) {
    return RegistryFixture.after(registry,
        new RegistryCommand.MembersInForce("g1", registry.groups().get("g1").desiredNumber()));
  }

  private static Map<String, HostedReplica> hosted(String... groups) {
    return List.of(groups).stream().collect(Collectors.toMap(group -> group,
        group -> new HostedReplica(group, 0, 0, new TreeSet<>(List.of("n1", "n2", "n3")))));
  }
}
