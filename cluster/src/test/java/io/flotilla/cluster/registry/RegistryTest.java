package io.flotilla.cluster.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.registry.RegistryReply.Accepted;
import io.flotilla.cluster.registry.RegistryReply.Reason;
import io.flotilla.cluster.registry.RegistryReply.Refused;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.machine.RecordStateMachine.Outcome;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RegistryTest {
  private Registry registry = RegistryFixture.threeNodes();

  @Test
  void theFirstGroupsAreRegisteredOnlyOnce() {
    assertThat(registry.groups()).containsOnlyKeys("meta", "g1");
    assertThat(registry.groups().get("g1").settled()).isTrue();
    long number = registry.number();
    RegistryCommand again = new RegistryCommand.Found(new TreeMap<>(Map.of("g9", voters("n1"))), new TreeMap<>());
    assertThat(apply(again)).isEqualTo(new Accepted(number));
    assertThat(registry.groups()).doesNotContainKey("g9");
  }

  @Test
  void registeringTheSameNodeAgainChangesNothing() {
    long number = registry.number();
    assertThat(apply(RegistryFixture.register("n1", "folder-n1"))).isEqualTo(new Accepted(number));
  }

  @Test
  void aRepairReplacesOnlyLostReplicas() {
    apply(new RegistryCommand.RegisterNode("n1", "elsewhere", 1, Optional.empty(), "", "folder-n1"));
    Registry healthy = registry;
    assertThat(apply(new RegistryCommand.RepairNode("n1", "folder-n1"))).isInstanceOf(Accepted.class);
    assertThat(registry).as("a node that moved has lost nothing").isEqualTo(healthy);

    apply(RegistryFixture.register("n1", "another"));
    apply(new RegistryCommand.RepairNode("n1", "another"));
    assertThat(registry.groups().values()).allSatisfy(group -> {
      assertThat(group.peer("n1")).isEqualTo(new PeerId("n1", registry.number()));
      assertThat(group.peer("n2")).isEqualTo(PeerId.of("n2"));
      assertThat(group.settled()).isFalse();
    });
    Registry repaired = registry;
    apply(new RegistryCommand.RepairNode("n1", "another"));
    assertThat(registry).isEqualTo(repaired);
    assertRefused(new RegistryCommand.RepairNode("n9", "any"), Reason.NOT_FOUND);
  }

  @ParameterizedTest(name = "add {0} on {1}: {2}")
  @CsvSource({
      "g2, n1 n2, ''",
      "g1, n1, CONFLICT",
      "G2, n1, INVALID",
      "g/2, n1, INVALID",
      "g2, N1, INVALID",
      "g2, n1 n9, NOT_FOUND"})
  void aNewGroupNeedsAFreeNameAndKnownNodes(String id, String nodes, String refusal) {
    RegistryReply reply = apply(new RegistryCommand.AddGroup(id, voters(nodes.split(" ")), "r1", false));
    assertThat(reply instanceof Refused(var reason, _) ? reason.name() : "").isEqualTo(refusal);
  }

  @Test
  void aRepeatedRequestForANewGroupChangesNothing() {
    RegistryCommand add = new RegistryCommand.AddGroup("g2", voters("n1"), "r1", false);
    RegistryReply first = apply(add);
    assertThat(apply(add)).isEqualTo(first);
    assertRefused(new RegistryCommand.AddGroup("g2", voters("n1"), "r2", false), Reason.CONFLICT);
  }

  @Test
  void theRegistryAndTheStoreCannotBeRemoved() {
    assertRefused(new RegistryCommand.RemoveGroup("meta"), Reason.CONFLICT);
    assertRefused(new RegistryCommand.RemoveGroup("g1"), Reason.CONFLICT);
    assertRefused(new RegistryCommand.RemoveGroup("g7"), Reason.NOT_FOUND);
  }

  @Test
  void theNameOfARemovedGroupIsFreeOnceAllItsReplicasAreDeleted() {
    apply(new RegistryCommand.AddGroup("g2", voters("n1", "n2"), "r1", false));
    apply(new RegistryCommand.RemoveGroup("g2"));
    apply(new RegistryCommand.ReplicaRemoved("g2", "n1"));
    RegistryCommand again = new RegistryCommand.AddGroup("g2", voters("n1"), "r2", false);
    assertRefused(again, Reason.CONFLICT);
    apply(new RegistryCommand.ReplicaRemoved("g2", "n2"));
    assertThat(apply(again)).isInstanceOf(Accepted.class);
  }

  @Test
  void aChangeOfMembersIsCompleteWhenItsNumberIsReported() {
    apply(RegistryFixture.register("n4", "folder-n4"));
    setMembers("n1", "n2", "n4");
    long desiredNumber = group().desiredNumber();
    assertThat(group().replicas()).containsOnlyKeys("n1", "n2", "n3", "n4");
    apply(new RegistryCommand.MembersInForce("g1", desiredNumber - 1));
    assertThat(group().settled()).isFalse();
    apply(new RegistryCommand.MembersInForce("g1", desiredNumber));
    assertThat(group().settled()).isTrue();
    assertThat(group().inForce().voters()).containsExactly("n1", "n2", "n4");
    assertThat(group().departing()).containsExactly("n3");
  }

  @Test
  void aNodeCanReturnOnlyOnceItsOldReplicaIsDeleted() {
    setMembers("n1", "n2");
    settle();
    RegistryCommand back = new RegistryCommand.SetMembers("g1", Members.ofVoters(List.of("n1", "n2", "n3")));
    assertRefused(back, Reason.CONFLICT);
    apply(new RegistryCommand.ReplicaRemoved("g1", "n3"));
    assertThat(apply(back)).isInstanceOf(Accepted.class);
  }

  @Test
  void aReturningNodeGetsANewReplica() {
    assertThat(group().peer("n3")).isEqualTo(PeerId.of("n3"));
    setMembers("n1", "n2");
    settle();
    apply(new RegistryCommand.ReplicaRemoved("g1", "n3"));
    setMembers("n1", "n2", "n3");
    assertThat(group().peer("n3")).isEqualTo(new PeerId("n3", registry.number()));
    assertThat(group().peer("n1")).isEqualTo(PeerId.of("n1"));
  }

  @Test
  void aGroupWithAReusedNameGetsNewReplicas() {
    apply(new RegistryCommand.AddGroup("g2", voters("n1"), "r1", false));
    PeerId former = registry.groups().get("g2").peer("n1");
    apply(new RegistryCommand.RemoveGroup("g2"));
    apply(new RegistryCommand.ReplicaRemoved("g2", "n1"));
    apply(new RegistryCommand.AddGroup("g2", voters("n1"), "r2", false));
    assertThat(registry.groups().get("g2").peer("n1").number()).isGreaterThan(former.number());
  }

  @Test
  void anotherChangeCanReplaceOneInProgress() {
    apply(RegistryFixture.register("n4", "folder-n4"));
    setMembers("n1", "n2", "n3", "n4");
    setMembers("n1", "n2");
    assertThat(group().replicas()).as("the group may still need each of them").containsOnlyKeys("n1", "n2", "n3", "n4");
    settle();
    assertThat(group().departing()).containsExactly("n3", "n4");
  }

  @Test
  void aNodeThatDiesDuringItsRepairCanBeRemoved() {
    apply(RegistryFixture.register("n2", "another"));
    apply(new RegistryCommand.RepairNode("n2", "another"));
    setMembers("n1", "n3");
    settle();
    assertThat(group().settled()).isTrue();
  }

  @ParameterizedTest(name = "voters {0}, learners {1}: {2}")
  @CsvSource({"'', '', INVALID", "n1, n1, INVALID", "n1 n9, '', NOT_FOUND", "n1, n9, NOT_FOUND"})
  void invalidMembersAreRefused(String voters, String learners, Reason reason) {
    assertRefused(new RegistryCommand.SetMembers("g1", Members.of(words(voters), words(learners))), reason);
  }

  private static List<String> words(String text) {
    return text.isEmpty() ? List.of() : List.of(text.split(" "));
  }

  private static SortedSet<String> voters(String... ids) {
    return new TreeSet<>(List.of(ids));
  }

  private void setMembers(String... voters) {
    assertThat(apply(new RegistryCommand.SetMembers("g1", Members.ofVoters(List.of(voters))))).isInstanceOf(Accepted.class);
  }

  private void settle() {
    apply(new RegistryCommand.MembersInForce("g1", group().desiredNumber()));
  }

  private GroupEntry group() {
    return registry.groups().get("g1");
  }

  private void assertRefused(RegistryCommand command, Reason reason) {
    Registry before = registry;
    assertThat(apply(command)).isInstanceOfSatisfying(Refused.class, refused -> assertThat(refused.reason()).isEqualTo(reason));
    assertThat(registry).isEqualTo(before);
  }

  private RegistryReply apply(RegistryCommand command) {
    Outcome<Registry, RegistryReply> outcome = registry.apply(command);
    registry = outcome.next();
    return outcome.reply();
  }

  @Test
  void theGroupOfAServiceIsCreatedOnceAndOnlyByItsOwnCommand() {
    Registry before = RegistryFixture.threeNodes();
    TreeSet<String> voters = new TreeSet<>(List.of("n1", "n2"));
    RegistryCommand add = new RegistryCommand.AddServiceGroup("counter_1", voters);
    RegistryCommand place = new RegistryCommand.SetMembers("counter_1", Members.ofVoters(List.of("n1", "n3")));

    assertThat(List.of(new RegistryCommand.AddGroup("counter_1", voters, "r", false), place,
        new RegistryCommand.AddServiceGroup("g2", voters), new RegistryCommand.AddServiceGroup("kv_1", voters)))
        .allSatisfy(command -> assertThat(before.apply(command).reply()).asString().contains("INVALID"));
    Registry with = before.apply(add).next();
    assertThat(with.groups().get("counter_1").takesShards()).isFalse();
    assertThat(with.apply(new RegistryCommand.AddServiceGroup("counter_1", new TreeSet<>(List.of("n3")))).next()).isEqualTo(with);
    assertThat(with.apply(place).reply()).isInstanceOf(RegistryReply.Accepted.class);
    assertThat(with.apply(RegistryFixture.register("counter_1", "folder")).reply()).asString().contains("INVALID");
  }
}
