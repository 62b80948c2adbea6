package io.flotilla.cluster.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.ClusterId;
import io.flotilla.cluster.ClusterView;
import io.flotilla.cluster.Contact;
import io.flotilla.cluster.host.GroupManager.Origin;
import io.flotilla.cluster.registry.Members;
import io.flotilla.cluster.registry.NodeState;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.cluster.registry.RegistryFixture;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The cases in which a node has no id to compare, because it is new or has joined under level 1. */
class IdentityCheckTest {
  private static final SortedMap<String, String> OWN = new TreeMap<>(Map.of("n1", "folder-n1", "n2", "folder-n2", "n3", "folder-n3"));
  private static final SortedMap<String, String> OTHER = new TreeMap<>(Map.of("n1", "other-n1"));
  private static final SortedMap<String, String> UNKNOWN = new TreeMap<>();
  private static final Contact SELF = new Contact("n4", "host", 4);
  private static final Registry OWN_REGISTRY = RegistryFixture.after(RegistryFixture.threeNodes(), register("n4", 4, "folder-n4"));
  private static final Registry OTHER_REGISTRY = RegistryFixture.after(Registry.EMPTY,
      new RegistryCommand.Found(new TreeMap<>(Map.of("meta", new TreeSet<>(List.of("n1")))), OTHER), register("n1", 9, "other-n1"));
  private static final NodeRecord BLANK = NodeRecord.blank("folder-n4");
  private static final NodeRecord JOINED_UNDER_LEVEL_1 =
      BLANK.with(new HostedReplica("g1", 0, 7, new TreeSet<>())).withAddresses(new TreeMap<>(Map.of("n1", "host:1")));

  private final Neighbours neighbours = new Neighbours();

  @Test
  void aNodeWithDataAcceptsOnlyARegistryThatKnowsItsFolder() {
    IdentityCheck check = check(JOINED_UNDER_LEVEL_1, "host:1", "host:9");
    neighbours.onOrigin("host:9", new Origin("other-n1", OTHER));
    neighbours.onOrigin("host:1", new Origin("folder-n1", OWN));
    assertThat(check.standing().trusted()).containsExactlyInAnyOrder("host:1", "host:4");

    assertThat(check.accept(OTHER_REGISTRY)).isFalse();
    assertThat(check.foundersToAdopt()).isEmpty();
    assertThat(check.standing().refusals()).singleElement().asString().contains("folder-n4", idOf(OTHER));

    assertThat(check.accept(OWN_REGISTRY)).isTrue();
    assertThat(check.foundersToAdopt()).contains(OWN);
  }

  @Test
  void aFounderRefusesTheRegistryOfAForeignNodeThatSendsNoId() {
    IdentityCheck check = check(JOINED_UNDER_LEVEL_1.foundedBy(OWN, List.of()), "host:9");
    assertThat(check.accept(OTHER_REGISTRY)).isFalse();
    assertThat(check.accept(RegistryFixture.threeNodes())).isTrue();
  }

  @Test
  void aNewNodeJoinsNeitherOfTwoClusters() {
    IdentityCheck check = check(BLANK, "host:1", "host:9");
    neighbours.onOrigin("host:1", new Origin("folder-n1", OWN));
    assertThat(check.hasChosenCluster()).as("before all contacts have answered").isFalse();
    neighbours.onOrigin("host:9", new Origin("other-n1", OTHER));

    assertThat(check.hasChosenCluster()).isFalse();
    assertThat(check.standing().refusals()).singleElement().asString().contains(idOf(OWN), idOf(OTHER));
  }

  @Test
  void aNewNodeDoesNotWaitForeverForADeadContact() {
    IdentityCheck check = check(BLANK, "host:1", "host:9");
    neighbours.onOrigin("host:1", new Origin("folder-n1", OWN));
    passRounds(2);
    assertThat(check.hasChosenCluster()).isTrue();
  }

  @Test
  void anIdIsTakenOverOnlyAfterItsAddressHasBeenSilent() {
    IdentityCheck check = check(NodeRecord.blank("second"));
    check.accept(RegistryFixture.after(RegistryFixture.threeNodes(), register("n4", 5, "folder-n4")));
    neighbours.watch(check.addressesToAsk(ClusterView.EMPTY));
    assertThat(check.mayRegister()).isFalse();
    neighbours.onOrigin("host:5", new Origin("folder-n4", OWN));
    passRounds(5);
    assertThat(check.mayRegister()).isFalse();
    passRounds(1);
    assertThat(check.mayRegister()).isTrue();
  }

  @Test
  void aClusterWithoutFoundersIsNamedByTheFirstVoterOfMetaOnceAllHaveAnswered() {
    Registry replaced = RegistryFixture.after(OWN_REGISTRY, register("n5", 5, "folder-n5"));
    for (String group : List.of("meta", "g1")) {
      replaced = RegistryFixture.after(replaced, new RegistryCommand.SetMembers(group, Members.ofVoters(List.of("n4", "n5"))));
      replaced = RegistryFixture.after(replaced, new RegistryCommand.MembersInForce(group, replaced.number()));
    }
    for (String founder : OWN.keySet()) {
      replaced = RegistryFixture.after(replaced, new RegistryCommand.SetNodeState(founder, NodeState.REMOVED));
    }
    IdentityCheck check = check(JOINED_UNDER_LEVEL_1, "host:5");
    check.accept(replaced);
    assertThat(check.foundersToAdopt()).isEmpty();

    neighbours.onOrigin("host:5", new Origin("folder-n5", UNKNOWN));
    assertThat(check.foundersToAdopt()).contains(new TreeMap<>(Map.of("n4", "folder-n4")));
  }

  private IdentityCheck check(NodeRecord record, String... contacts) {
    IdentityCheck check = new IdentityCheck(SELF, List.of(contacts), record, neighbours);
    neighbours.watch(check.addressesToAsk(ClusterView.EMPTY));
    return check;
  }

  private void passRounds(int rounds) {
    IntStream.range(0, rounds).forEach(_ -> neighbours.nextRound());
  }

  private static RegistryCommand register(String node, int port, String folderId) {
    return new RegistryCommand.RegisterNode(node, "host", port, Optional.empty(), "", folderId);
  }

  private static String idOf(SortedMap<String, String> founders) {
    return ClusterId.of(founders).orElseThrow().toString();
  }
}
