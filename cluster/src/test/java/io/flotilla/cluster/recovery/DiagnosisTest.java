package io.flotilla.cluster.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.recovery.Diagnosis.Condition;
import io.flotilla.cluster.registry.GroupEntry;
import io.flotilla.cluster.registry.Members;
import io.flotilla.cluster.registry.NodeEntry;
import io.flotilla.cluster.registry.NodeState;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.cluster.registry.RegistryFixture;
import io.flotilla.cluster.registry.RegistryInput;
import io.flotilla.raft.Membership;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.actor.ReplicaStatus;
import io.flotilla.raft.actor.SizedStatus;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a group needs, and what the registry then makes of it. */
class DiagnosisTest {
  @ParameterizedTest
  @CsvSource({"a b c d, '', a b, RECOVERABLE",
      "a b c d, '', a b c, UNRECOVERABLE",
      "a b c, '', a b, UNRECOVERABLE",
      "a b c, '', a, UNKNOWN",
      "a b, '', a b, UNRECOVERABLE",
      "b c d, a b c d, a b, RECOVERABLE",
      "a b c, a b c d, a b, UNRECOVERABLE",
      "a b c d, a b c, a b, UNRECOVERABLE",
      "a b w.witness, '', a b, UNRECOVERABLE"})
  void halfOfBothPartsOfAMembershipMustSurvive(String voters, String outgoing, String lost, Condition expected) {
    Membership membership = new Membership(peers(voters), peers(outgoing), peers(""));
    List<SizedStatus> statuses = membership.members().stream().filter(peer -> !ids(lost).contains(peer.node()))
        .map(peer -> status(peer.node(), "follower", 5, membership)).toList();

    assertThat(new Diagnosis(ids(lost), statuses).byLogs()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"1, 5, UNKNOWN", "1, 6, UNRECOVERABLE", "2, 4, UNRECOVERABLE"})
  void aWitnessThatIsAheadOfTheLastCopyIsNoHelp(long witnessTerm, long witnessIndex, Condition expected) {
    Membership all = Membership.ofVoters(peers("a b w.witness"));
    List<SizedStatus> statuses = List.of(status("b", "pre-candidate", 5, all), status("w.witness", "follower", witnessTerm, witnessIndex, all));

    assertThat(new Diagnosis(ids("a"), statuses).of(group(founded("a b w.witness")))).isEqualTo(expected);
  }

  @Test
  void aReplicaThatStillReadsItsLogIsAwaited() {
    assertThat(new Diagnosis(ids("a"), List.of(status("b", "recovering", 0, Membership.NONE))).byLogs()).isEqualTo(Condition.UNKNOWN);
  }

  @Test
  void aGroupThatWasLeftToOneHalfIsNotGivenToTheOther() {
    GroupEntry leftToB = group(without("a", founded("a b")));
    Membership both = Membership.ofVoters(peers("a b"));

    assertThat(new Diagnosis(ids("b"), List.of(status("a", "follower", 5, both))).of(leftToB)).isEqualTo(Condition.UNRECOVERABLE);
    assertThat(new Diagnosis(ids("a"), List.of(status("b", "follower", 5, both))).of(leftToB)).isEqualTo(Condition.RECOVERABLE);
  }

  @ParameterizedTest
  @CsvSource({"a b c d, a b c d, c d",
      "a b c d, a c, c d",
      "a b c w.witness, a b c w.witness, c",
      "a b w.witness, a b w.witness, a b w.witness"})
  void theRegistryKeepsEverySurvivingCopy(String inForce, String desired, String expected) {
    Registry changing = RegistryFixture.after(founded(inForce), new RegistryCommand.SetMembers("g1", Members.ofVoters(ids(desired))));

    Registry recovered = without("a b", changing);

    assertThat(group(recovered).desired()).isEqualTo(Members.ofVoters(ids(expected)));
    assertThat(recovered.currentNodes()).filteredOn(node -> node.state() == NodeState.LOST).map(NodeEntry::id).containsExactly("a", "b");
  }

  @Test
  void aNewcomerDoesNotHideThatAGroupWasLeftToTheLostHalf() {
    Registry moving = RegistryFixture.after(founded("a b"), RegistryFixture.register("c", ""),
        new RegistryCommand.SetMembers("g1", Members.ofVoters(ids("a c"))));
    List<SizedStatus> statuses = List.of(status("b", "follower", 5, Membership.ofVoters(peers("a b"))), status("c", "follower", 0, Membership.NONE));

    assertThat(new Diagnosis(ids("a"), statuses).of(group(without("b", moving)))).isEqualTo(Condition.UNRECOVERABLE);
  }

  @ParameterizedTest
  @CsvSource({"b, true", "w.witness, false", "learner, false"})
  void aNamedNodeLeadsIfADataVoterFollowsIt(String follower, boolean hasLeader) {
    ReplicaStatus status = new ReplicaStatus("g1", PeerId.of(follower), "follower", Optional.of(PeerId.of("a")), 2, 0, 0, 5, 0,
        Membership.of(peers("a b w.witness"), peers("learner")), true, 0, 0, 0, 0);

    assertThat(new Diagnosis(ids("a"), List.of(new SizedStatus(status, 0, Optional.empty(), 2))).hasLeader()).isEqualTo(hasLeader);
  }

  @Test
  void aQuarantinedReplicaIsNoSurvivor() {
    Registry registry = founded("a b c");
    Registry marked = RegistryFixture.after(registry, new RegistryInput.ReplicaQuarantined("g1", "b", group(registry).peer("b").number()));
    Diagnosis diagnosis = new Diagnosis(ids("a"), List.of(status("c", "pre-candidate", 5, Membership.ofVoters(peers("a b c")))));

    assertThat(diagnosis.of(group(registry))).isEqualTo(Condition.UNKNOWN);
    assertThat(diagnosis.of(group(marked))).isEqualTo(Condition.UNRECOVERABLE);
  }

  @Test
  void aDrainContinues() {
    Registry draining = RegistryFixture.after(founded("a b"), new RegistryCommand.SetNodeState("a", NodeState.DRAINING));

    assertThat(without("a", draining).nodes().get("a").state()).isEqualTo(NodeState.DRAINING);
  }

  @Test
  void aRecoveredGroupLosesItsPin() {
    Registry pinned = RegistryFixture.after(founded("a b"), new RegistryCommand.SetMembers("g1", Members.ofVoters(ids("a b"))));

    assertThat(group(without("a", pinned)).pinned()).isFalse();
  }

  @Test
  void aLateCommandChangesNothing() {
    Registry registry = founded("a b");

    assertThat(RegistryFixture.after(registry, new RegistryCommand.RecoverGroups(registry.number() - 1, ids("a"), ids("g1")))).isEqualTo(registry);
  }

  private static Registry founded(String nodes) {
    Registry registry = RegistryFixture.after(Registry.EMPTY, new RegistryCommand.Found(new TreeMap<>(Map.of("g1", ids(nodes))), new TreeMap<>()));
    return RegistryFixture.after(registry, ids(nodes).stream().map(node -> RegistryFixture.register(node, "")).toArray(RegistryCommand[]::new));
  }

  private static Registry without(String lost, Registry registry) {
    return RegistryFixture.after(registry, new RegistryCommand.RecoverGroups(registry.number(), ids(lost), ids("g1")));
  }

  private static GroupEntry group(Registry registry) {
    return registry.groups().get("g1");
  }

  private static SizedStatus status(String node, String role, long lastIndex, Membership membership) {
    return status(node, role, 1, lastIndex, membership);
  }

  private static SizedStatus status(String node, String role, long lastTerm, long lastIndex, Membership membership) {
    return new SizedStatus(new ReplicaStatus("g1", PeerId.of(node), role, Optional.empty(), 2, 0, 0, lastIndex, 0, membership, false, 0, 0, 0, 0),
        0, Optional.empty(), lastTerm);
  }

  private static NavigableSet<String> ids(String words) {
    return Stream.of(words.split(" ")).filter(word -> !word.isEmpty()).collect(Collectors.toCollection(TreeSet::new));
  }

  private static NavigableSet<PeerId> peers(String words) {
    return ids(words).stream().map(PeerId::of).collect(Collectors.toCollection(TreeSet::new));
  }
}
