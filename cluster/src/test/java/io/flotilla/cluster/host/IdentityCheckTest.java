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
    neighbours.onOrigin("host:9", new Origin("other-n1", OTHER), false);
    neighbours.onOrigin("host:1", new Origin("folder-n1", OWN), false);
    assertThat(check.identity().trusted()).containsExactlyInAnyOrder("host:1", "host:4");

    assertThat(check.accept(OTHER_REGISTRY)).isFalse();
    assertThat(check.foundersToAdopt()).isEmpty();
    assertThat(check.identity().refusals()).singleElement().asString().contains("folder-n4", idOf(OTHER));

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
    neighbours.onOrigin("host:1", new Origin("folder-n1", OWN), false);
    assertThat(check.hasChosenCluster()).as("before all contacts have answered").isFalse();
    neighbours.onOrigin("host:9", new Origin("other-n1", OTHER), false);

    assertThat(check.hasChosenCluster()).isFalse();
    assertThat(check.identity().refusals()).singleElement().asString().contains(idOf(OWN), idOf(OTHER));
  }

  @Test
  void aNewNodeDoesNotWaitForeverForADeadContact() {
    IdentityCheck check = check(BLANK, "host:1", "host:9");
    neighbours.onOrigin("host:1", new Origin("folder-n1", OWN), false);
    passRounds(2);
    assertThat(check.hasChosenCluster()).isTrue();
  }

  @Test
  void anIdIsTakenOverOnlyIfItsAddressIsSilent() {
    IdentityCheck check = checkBesideRegistered("second", "folder-n4");
    passRounds(5);
    assertThat(check.mayRegister()).isFalse();
    passRounds(1);
    assertThat(check.mayRegister()).isTrue();
  }

  @Test
  void aRefusedSecondProcessDoesNotTakeOverWhenTheFirstRestarts() {
    IdentityCheck check = checkBesideRegistered("second", "folder-n4");
    neighbours.onOrigin("host:5", new Origin("folder-n4", OWN), true);
    assertThat(check.identity().refusals()).singleElement().asString().contains("already runs at host:5", "folder-n4", "second");
    passRounds(60);
    assertThat(check.mayRegister()).isFalse();
  }

  /** As when a backup of all folders is started at new addresses, while the original cluster runs. */
  @Test
  void theRegisteredFolderMayChangeItsAddressAtOnce() {
    IdentityCheck check = checkBesideRegistered("folder-n4", "folder-n4");
    assertThat(check.addressesToAsk(ClusterView.EMPTY)).isEmpty();
    assertThat(check.mayRegister()).isTrue();
  }

  @Test
  void theFolderWithTheReplicasGetsItsIdBack() {
    IdentityCheck check = check(JOINED_UNDER_LEVEL_1);
    check.accept(RegistryFixture.after(OWN_REGISTRY, new RegistryCommand.SetMembers("g1", Members.ofVoters(List.of("n4"))),
        register("n4", 5, "second")));
    assertThat(check.mayRegister()).isTrue();
  }

  @Test
  void messagesWithoutAnIdAreTakenOnlyFromANodeThatHasLatelyAnsweredWithoutOne() {
    IdentityCheck check = check(JOINED_UNDER_LEVEL_1.foundedBy(OWN, List.of()), "host:1", "host:2");
    neighbours.onOrigin("host:1", new Origin("folder-n1", OWN), false);
    neighbours.onOrigin("host:2", new Origin("folder-n2", OWN), true);
    assertThat(check.identity().unstamped()).containsExactly("host:1");
    passRounds(3);
    assertThat(check.identity().unstamped()).isEmpty();
  }

  @Test
  void aNodeWithoutARegistryIsConfirmedOnlyIfNoContactIsForeign() {
    IdentityCheck check = check(JOINED_UNDER_LEVEL_1.foundedBy(OWN, List.of()), "host:1");
    assertThat(check.identity().isConfirmed()).isFalse();
    neighbours.onOrigin("host:1", new Origin("other-n1", OTHER), true);
    assertThat(check.identity().isConfirmed()).isFalse();
    neighbours.onOrigin("host:1", new Origin("folder-n1", OWN), true);
    assertThat(check.identity().isConfirmed()).isTrue();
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

    neighbours.onOrigin("host:5", new Origin("folder-n5", UNKNOWN), false);
    assertThat(check.foundersToAdopt()).contains(new TreeMap<>(Map.of("n4", "folder-n4")));
  }

  private IdentityCheck check(NodeRecord record, String... contacts) {
    IdentityCheck check = new IdentityCheck(SELF, List.of(contacts), record, neighbours);
    neighbours.watch(check.addressesToAsk(ClusterView.EMPTY));
    return check;
  }

  /** The check of a process whose id is registered at another address. */
  private IdentityCheck checkBesideRegistered(String ownFolder, String registeredFolder) {
    IdentityCheck check = check(NodeRecord.blank(ownFolder));
    check.accept(RegistryFixture.after(RegistryFixture.threeNodes(), register("n4", 5, registeredFolder)));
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
