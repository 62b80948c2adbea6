package io.flotilla.cluster.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.typesafe.config.ConfigFactory;
import io.flotilla.cluster.ClusterView;
import io.flotilla.cluster.FakeMeta;
import io.flotilla.cluster.NodeAnswer;
import io.flotilla.cluster.NodeQuestions;
import io.flotilla.cluster.admin.ClusterAdmin.AdminReply;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.client.GroupReply;
import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.cluster.health.ClusterHealth;
import io.flotilla.cluster.health.NodeCondition;
import io.flotilla.cluster.host.GroupManager;
import io.flotilla.cluster.planner.ChunkMeter;
import io.flotilla.cluster.registry.Members;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryClient;
import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.cluster.registry.RegistryFixture;
import io.flotilla.raft.Membership;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.actor.RaftClock;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.ManualTime;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The replies to operators, with a working registry, and with replicas whose leader is n1. */
class RegistryAdminTest {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private static final ClusterAdmin.ReplicaView LEADER = new ClusterAdmin.ReplicaView("n1", "leader", 3, 7, 7, 8, 5, 100, 900, Optional.empty());

  private final FakeMeta meta = new FakeMeta();
  /** The admin gives a replica less than a second to answer. In this system, that time passes only when the test says so. */
  private final ActorTestKit asking = ActorTestKit.create(ManualTime.config().withFallback(ConfigFactory.load()));
  private ActorRef<GroupManager.Command> manager;
  private RegistryAdmin admin;
  private volatile GroupManager.Hosted hosted;
  private volatile String folderId = "folder-n1";
  private volatile boolean isReachable;
  private volatile Map<String, List<NodeCondition>> sick = Map.of();

  @BeforeEach
  void start() {
    meta.spawnLeader("g1");
    for (RegistryCommand command : List.of(RegistryFixture.found(),
        RegistryFixture.register("n1", "folder-n1"), RegistryFixture.register("n2", "folder-n2"),
        RegistryFixture.register("n3", "folder-n3"))) {
      meta.apply(command);
    }
    hosted = hosted(true, "g1", "meta");
    manager = meta.testKit.spawn(Behaviors.receiveMessage(command -> {
      switch (command) {
        case GroupManager.GetHosted(var replyTo) -> replyTo.tell(hosted);
        case GroupManager.GetOrigin(var replyTo) -> replyTo.tell(new GroupManager.Origin(folderId, new TreeMap<>()));
        default -> throw new IllegalStateException("unexpected " + command);
      }
      return Behaviors.same();
    }), GroupManager.NAME);
    admin = admin(meta.groups);
  }

  @Test
  void aNodeWhoseManagerDoesNotReplyIsNotReady() {
    meta.testKit.stop(manager);
    awaitWhileTimePasses(admin::readiness, readiness -> assertThat(readiness.reasons()).singleElement().asString().contains("too busy"));
  }

  private RegistryAdmin admin(GroupClient groups) {
    GroupClient patient = request -> groups.send(request.kind() == GroupRequest.Kind.LONG_QUERY ? request
        : new GroupRequest(request.groupId(), request.kind(), request.payload(), PATIENCE, request.waitsForRoom()));
    NodeQuestions questions = new NodeQuestions(asking.system(), meta.contact("n1"), meta.directory, meta.actors, () -> 2);
    return RegistryAdmin.of(questions, patient, manager, _ -> isReachable, RaftClock.system(),
        _ -> Optional.empty(), new ScriptedHealth(), ChunkMeter.NO_CHUNKS);
  }

  private final class ScriptedHealth implements ClusterHealth {
    @Override
    public List<NodeCondition> conditions() {
      return sick.getOrDefault("n1", List.of());
    }

    @Override
    public CompletionStage<NodeAnswer<List<NodeCondition>>> conditionsOf(String nodeId, Duration limit) {
      return CompletableFuture.completedFuture(new NodeAnswer.Answered<>(sick.getOrDefault(nodeId, List.of())));
    }
  }

  @Test
  void aStallIsTheReasonEvenIfTheManagerIsBlocked() {
    sick = Map.of("n1",
        List.of(new NodeCondition(NodeCondition.Kind.STALLED_DISK, "the disk"), new NodeCondition(NodeCondition.Kind.FULL_STORE, "the store")));
    meta.testKit.stop(manager);
    awaitWhileTimePasses(admin::readiness,
        readiness -> assertThat(readiness.forTraffic().reasons()).containsExactly("the disk is stalled"));
  }

  @ParameterizedTest
  @CsvSource({"STALLED_DISK, , is stalled", "STALLED_STATE_MACHINE, g1, is stalled", "STALLED_STATE_MACHINE, big1, ",
      "QUARANTINED_REPLICA, g1, is quarantined: why", "QUARANTINED_REPLICA, big1, ", "STALLED_FILES_DISK, , ", "FULL_DISK, , "})
  void aTransferIsRefusedOnlyIfTheTargetsReplicaCannotWork(NodeCondition.Kind kind, String groupId, String refusal) {
    isReachable = true;
    sick = Map.of("n2", List.of(new NodeCondition(kind, "it", Optional.ofNullable(groupId), "why")));
    assertThat(done(admin.transferLeadership("g1", "n2")))
        .isEqualTo(refusal != null ? new AdminReply.Conflict("n2 cannot lead g1: it " + refusal) : new AdminReply.Done());
    assertThat(done(admin.nodes())).extracting(node -> node.conditions().size()).containsExactly(0, 1, 0);
  }

  @AfterEach
  void stop() {
    asking.shutdownTestKit();
    meta.close();
  }

  @Test
  void aGroupViewCombinesTheRegistryAndTheReplicas() {
    ClusterAdmin.GroupView group = done(admin.groups()).getFirst();
    assertThat(group.id()).isEqualTo("g1");
    assertThat(group.leader()).contains("n1");
    assertThat(group.term()).isEqualTo(3);
    assertThat(group.voters()).containsExactly("n1", "n2", "n3");
    assertThat(group.replicas()).containsExactly(LEADER);
    assertThat(done(admin.nodes())).extracting(ClusterAdmin.NodeView::id).containsExactly("n1", "n2", "n3");
  }

  @ParameterizedTest(name = "voters {0}, learners {1}")
  @CsvSource({"n1 n2 a.witness b.witness, n3, at most one", "n1 n2, a.witness, cannot be a learner",
      "n1 a.witness, n2, 'at least 2 other voters must store the data, not 1'", "a.witness, n1, not 0"})
  void membersThatMisuseAWitnessAreInvalid(String voters, String learner, String rule) {
    Members members = Members.of(List.of(voters.split(" ")), List.of(learner));

    assertInvalid(admin.changeMembers("g1", members.voters(), members.learners()), rule);
    assertInvalid(new RegistryClient(meta.groups).execute(new RegistryCommand.PlaceGroup("g1", members), PATIENCE)
        .thenApply(ClusterAdmin.AdminReply::of), rule);
  }

  @Test
  void aTransferToAWitnessIsInvalid() {
    assertInvalid(admin.transferLeadership("g1", "a.witness"), "a.witness cannot lead g1");
  }

  private static void assertInvalid(CompletionStage<ClusterAdmin.AdminReply> reply, String rule) {
    assertThat(done(reply)).isInstanceOf(ClusterAdmin.AdminReply.Invalid.class).asString().contains(rule);
  }

  @Test
  void theReplicasOnThisNodeAreKnownWithoutTheRegistry() {
    admin = admin(_ -> new CompletableFuture<>());
    assertThat(done(admin.localReplicas())).containsEntry("g1", LEADER);
  }

  @Test
  void aNodeServesTheShardsOfItsGroups() {
    meta.apply(new RegistryCommand.AddGroup("g2", nodes("n1", "n2"), "request", false));
    meta.apply(new RegistryCommand.SetMembers("g1", new Members(nodes("n1", "n2"), nodes())));
    meta.apply(new RegistryCommand.MembersInForce("g1", meta.registry().groups().get("g1").desiredNumber()));
    assertThat(done(admin.nodes())).extracting(ClusterAdmin.NodeView::id, ClusterAdmin.NodeView::groups, ClusterAdmin.NodeView::shards)
        .containsExactly(tuple("n1", List.of("g1", "g2", "meta"), 1), tuple("n2", List.of("g1", "g2", "meta"), 1),
            tuple("n3", List.of("meta"), 0));
  }

  @Test
  void aNodeIsUpOnlyIfTheFailureDetectorSaysSo() {
    meta.apply(new RegistryCommand.RegisterNode("n4", "127.0.0.1", meta.contact("n4").port(), Optional.empty(), "", "folder-n4"));
    assertThat(done(admin.nodes()).getLast().state()).isEqualTo("unreachable");
    isReachable = true;
    assertThat(done(admin.nodes()).getLast().state()).isEqualTo("up");
  }

  @Test
  void aNodeIsReadyOnceItIsRegisteredAndItsReplicasKnowLeaders() {
    assertThat(done(admin.readiness()).reasons()).containsExactly("this node has not received the list of groups yet");
    ClusterView first = meta.directory.latest();
    meta.directory.publish(new ClusterView(1, first.members(), first.addresses(), first.shards()));
    assertThat(done(admin.readiness())).isEqualTo(new ClusterAdmin.Readiness(List.of()));
    hosted = hosted(true, "g1", "g7");
    awaitWhileTimePasses(admin::readiness, readiness -> assertThat(readiness)
        .isEqualTo(new ClusterAdmin.Readiness(List.of("g7: its replica on this node knows no leader"), List.of("g7"))));
    hosted = hosted(false);
    assertThat(done(admin.readiness()).ready()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"pre-candidate, meta, true", "recovering, meta, false", "stopped, meta, false", "pre-candidate, g7, false"})
  void aGroupWithoutLeaderKeepsTrafficAwayOnlyIfTheNodeIsTheCause(String role, String otherGroup, boolean getsTraffic) {
    meta.spawnWithoutLeader("g7", role);
    hosted = hosted(true, otherGroup, "g7");

    ClusterAdmin.Readiness readiness = done(admin.readiness());

    assertThat(readiness.ready()).isFalse();
    assertThat(readiness.forTraffic().ready()).isEqualTo(getsTraffic);
  }

  @ParameterizedTest
  @CsvSource({"n2, true", "n1, false"})
  void aReplicaThatCatchesUpKeepsTrafficAwayOnlyIfItVotes(String voter, boolean getsTraffic) {
    PeerId leader = PeerId.of("n3");
    meta.spawnLagging("g7", "follower", Optional.of(leader), Membership.ofVoters(Set.of(leader, PeerId.of(voter))));
    hosted = hosted(true, "meta", "g7");

    ClusterAdmin.Readiness readiness = done(admin.readiness());

    assertThat(readiness.reasons()).singleElement().asString().contains("catching up");
    assertThat(readiness.forTraffic().ready()).isEqualTo(getsTraffic);
  }

  @Test
  void aRepairIsDoneOnceTheNewReplicasAreMembers() {
    assertThat(done(admin.repairNode("n9"))).isInstanceOf(AdminReply.NotFound.class);
    assertThat(done(admin.repairNode("n1"))).as("nothing is lost").isEqualTo(new AdminReply.Done());
    folderId = "another";
    CompletionStage<AdminReply> repair = admin.repairNode("n1");
    for (String group : List.of("g1", "meta")) {
      awaitChanging(group);
      assertThat(repair.toCompletableFuture()).isNotDone();
      meta.apply(new RegistryCommand.MembersInForce(group, meta.registry().groups().get(group).desiredNumber()));
    }
    assertThat(done(repair)).isEqualTo(new AdminReply.Done());
  }

  @Test
  void theOutcomeOfARepairIsUnknownIfTheRegistryCannotBeReadAfterIt() {
    assertThat(repairWithoutReadsFrom(meta.registry().number() + 1)).isInstanceOf(AdminReply.OutcomeUnknown.class);
  }

  @Test
  void aRepairChangesNothingIfTheRegistryCannotBeReadBeforeIt() {
    long number = meta.registry().number();
    assertThat(repairWithoutReadsFrom(number)).isInstanceOf(AdminReply.Unavailable.class);
    assertThat(meta.registry().number()).isEqualTo(number);
  }

  private AdminReply repairWithoutReadsFrom(long registryNumber) {
    folderId = "another";
    admin = admin(request -> request.kind() == GroupRequest.Kind.QUERY && meta.registry().number() >= registryNumber
        ? CompletableFuture.completedFuture(new GroupReply.NotApplied(GroupReply.Reason.NO_LEADER)) : meta.groups.send(request));
    return done(admin.repairNode("n1"));
  }

  @Test
  void aChangeWithoutALeaderOfTheRegistryIsNotApplied() {
    admin = admin(_ -> CompletableFuture.completedFuture(new GroupReply.NotApplied(GroupReply.Reason.NO_LEADER)));
    assertThat(done(admin.removeGroup("g1"))).isInstanceOf(AdminReply.Unavailable.class);
    admin = admin(_ -> CompletableFuture.completedFuture(new GroupReply.OutcomeUnknown()));
    assertThat(done(admin.removeGroup("g1"))).isInstanceOf(AdminReply.OutcomeUnknown.class);
  }

  @Test
  void impossibleRequestsAreRefusedWithAReason() {
    assertThat(done(admin.addGroup("g1", nodes("n1")))).isInstanceOf(AdminReply.Conflict.class);
    assertThat(done(admin.removeGroup("g9"))).isInstanceOf(AdminReply.NotFound.class);
    assertThat(done(admin.transferLeadership("g9", "n1"))).isEqualTo(new AdminReply.NotFound("group g9 does not exist; existing groups: [g1, meta]"));
    assertThat(done(admin.transferLeadership("g1", "n9"))).isInstanceOf(AdminReply.Conflict.class);
    assertThat(done(admin.changeMembers("g9", nodes("n1"), nodes()))).isInstanceOf(AdminReply.NotFound.class);
  }

  @Test
  void theLeaderTransfersItsLeadership() {
    assertThat(done(admin.transferLeadership("g1", "n2"))).isEqualTo(new AdminReply.Done());
    assertThat(done(admin.transferLeadership("g1", "n1"))).as("it leads already").isEqualTo(new AdminReply.Done());
  }

  @Test
  void aChangeOfMembersIsDoneOnceTheyAreInForce() {
    CompletionStage<AdminReply> change = admin.changeMembers("g1", nodes("n1", "n2"), nodes("n3"));
    awaitChanging("g1");
    assertThat(change.toCompletableFuture()).isNotDone();
    meta.apply(new RegistryCommand.MembersInForce("g1", meta.registry().groups().get("g1").desiredNumber()));
    assertThat(done(change)).isEqualTo(new AdminReply.Done());
  }

  @Test
  void aChangeOfMembersThatWasReplacedIsAConflict() {
    Members first = meta.registry().groups().get("g1").desired();
    CompletionStage<AdminReply> change = admin.changeMembers("g1", nodes("n1", "n2"), nodes());
    awaitChanging("g1");
    meta.apply(new RegistryCommand.SetMembers("g1", first));
    meta.apply(new RegistryCommand.MembersInForce("g1", meta.registry().groups().get("g1").desiredNumber()));
    assertThat(done(change)).isEqualTo(new AdminReply.Conflict("another change replaced this one"));
  }

  @Test
  void aChangeOfMembersIsDoneEvenIfTheNextOneHasBegun() {
    CompletionStage<AdminReply> change = admin.changeMembers("g1", nodes("n1", "n2"), nodes());
    awaitChanging("g1");
    meta.apply(new RegistryCommand.MembersInForce("g1", meta.registry().groups().get("g1").desiredNumber()));
    meta.apply(new RegistryCommand.SetMembers("g1", new Members(nodes("n1"), nodes())));
    assertThat(done(change)).isEqualTo(new AdminReply.Done());
  }

  private void awaitChanging(String group) {
    meta.testKit.createTestProbe().awaitAssert(() -> {
      assertThat(meta.registry().groups().get(group).settled()).isFalse();
      return null;
    });
  }

  private static GroupManager.Hosted hosted(boolean registered, String... groups) {
    return new GroupManager.Hosted(nodes(groups), new TreeMap<>(), registered, Registry.EMPTY, List.of(), false);
  }

  private static SortedSet<String> nodes(String... nodes) {
    return new TreeSet<>(Arrays.asList(nodes));
  }

  /** Lets time pass until the request has ended. Repeats it until it has the result, because a replica may answer too late. */
  private <T> void awaitWhileTimePasses(Supplier<CompletionStage<T>> request, Consumer<T> assertion) {
    meta.testKit.createTestProbe().awaitAssert(() -> {
      CompletableFuture<T> reply = request.get().toCompletableFuture();
      meta.testKit.createTestProbe().awaitAssert(() -> {
        ManualTime.get(asking.system()).timePasses(Duration.ofMillis(200));
        return assertThat(reply).isDone();
      });
      return assertThat(reply).succeedsWithin(Duration.ZERO).satisfies(assertion);
    });
  }

  private static <T> T done(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }
}
