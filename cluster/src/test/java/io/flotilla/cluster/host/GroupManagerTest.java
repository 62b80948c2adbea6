package io.flotilla.cluster.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.FakeMeta;
import io.flotilla.cluster.MemoryFolder;
import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.cluster.registry.RegistryFixture;
import io.flotilla.cluster.registry.RegistryReply;
import io.flotilla.raft.Membership;
import io.flotilla.raft.PeerId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the manager with a fake registry. A fake host records which replicas the manager starts and stops. */
class GroupManagerTest {
  private final FakeMeta meta = new FakeMeta();
  private final TestProbe<HostCommand> host = meta.testKit.createTestProbe(HostCommand.class);
  private final MemoryRecord disk = new MemoryRecord();
  private final MemoryRecord marks = new MemoryRecord();
  private volatile boolean canCopy;

  @AfterEach
  void stop() {
    meta.close();
  }

  @Test
  void aFounderStartsItsReplicasAtOnceAndRegistersThem() {
    ActorRef<GroupManager.Command> manager = start(founding("meta", "g1"));
    assertThat(started()).isEqualTo("g1 [n1]");
    assertThat(started()).isEqualTo("meta [n1]");
    GroupManager.Hosted hosted = await(manager, GroupManager.Hosted::registered);
    assertThat(hosted.groups()).containsExactly("g1", "meta");
    assertThat(meta.registry().groups()).containsOnlyKeys("g1", "meta");
    assertThat(meta.registry().nodes().get("n1").http()).contains("http://127.0.0.1:8080");
    assertThat(meta.directory.latest().members()).containsOnlyKeys("g1", "meta");
  }

  @Test
  void aDesiredReplicaIsRecordedAndStarted() {
    ActorRef<GroupManager.Command> manager = start(founding("meta"));
    assertThat(started()).isEqualTo("meta [n1]");
    await(manager, GroupManager.Hosted::registered);
    meta.spawnLeader("g2");
    assertThat(meta.apply(new RegistryCommand.AddGroup("g2", new TreeSet<>(List.of("n1")), "request", false)))
        .isInstanceOf(RegistryReply.Accepted.class);
    assertThat(started()).isEqualTo("g2 [n1#3]");
    assertThat(disk.decoded().replicas()).containsKey("g2");
    meta.testKit.createTestProbe().awaitAssert(() -> {
      assertThat(meta.directory.latest().members()).containsKey("g2");
      return null;
    });
  }

  @Test
  void aReplicaThatIsNoLongerDesiredIsStoppedAndDeleted() {
    ActorRef<GroupManager.Command> manager = start(founding("g1", "g2", "meta"));
    assertThat(List.of(started(), started(), started())).containsExactly("g1 [n1]", "g2 [n1]", "meta [n1]");
    await(manager, GroupManager.Hosted::registered);
    meta.apply(new RegistryCommand.RemoveGroup("g2"));
    assertThat(host.receiveMessage()).isEqualTo(new HostCommand.StopReplica("g2"));
    assertThat(await(manager, hosted -> true).groups()).as("until its data is deleted").contains("g2");
    manager.tell(new GroupManager.ReplicaStopped("g2"));
    await(manager, hosted -> !hosted.groups().contains("g2"));
    assertThat(disk.decoded().replicas()).doesNotContainKey("g2");
    meta.testKit.createTestProbe().awaitAssert(() -> {
      assertThat(meta.registry().removedGroups()).doesNotContainKey("g2");
      return null;
    });
  }

  @Test
  void recordedReplicasAreStartedEvenIfTheRegistryDoesNotReply() {
    start(founding("meta", "g1"));
    assertThat(started()).isEqualTo("g1 [n1]");
    assertThat(started()).isEqualTo("meta [n1]");
    meta.beSilent(true);
    ActorRef<GroupManager.Command> again = start(new TreeMap<>());
    assertThat(started()).isEqualTo("g1 [n1]");
    assertThat(started()).isEqualTo("meta [n1]");
    assertThat(await(again, hosted -> true).registered()).isFalse();
  }

  @Test
  void aQuarantinedReplicaIsErasedOnlyAfterItWasCopied() {
    ActorRef<GroupManager.Command> manager = start(founding("g1", "g2", "meta"));
    assertThat(host.receiveSeveralMessages(3)).hasOnlyElementsOfType(HostCommand.StartReplica.class);
    await(manager, GroupManager.Hosted::registered);
    TestProbe<GroupManager.QuarantineOutcome> sender = meta.testKit.createTestProbe();
    manager.tell(new GroupManager.QuarantineReplica("g2", PeerId.of("n1"), "it differs", sender.getRef()));
    manager.tell(new GroupManager.QuarantineReplica("g1", new PeerId("n1", 7), "it differs", sender.getRef()));
    assertThat(sender.receiveMessage().isQuarantined()).as("another replica of g1; g2 has not stopped yet").isFalse();
    assertThat(host.receiveMessage()).isEqualTo(new HostCommand.StopReplica("g2"));
    manager.tell(new GroupManager.ReplicaStopped("g2"));
    assertThat(sender.receiveMessage().isQuarantined()).isTrue();

    meta.apply(new RegistryCommand.RemoveGroup("g2"));
    await(manager, hosted -> hosted.failures().get("g2").reason().contains("it differs; its data cannot be copied (no space)"));
    meta.testKit.stop(manager);
    assertThat(disk.decoded().replicas()).containsKey("g2");
    assertThat(disk.decoded().leaving()).isEmpty();

    canCopy = true;
    await(start(new TreeMap<>()), hosted -> !hosted.groups().contains("g2") && hosted.failures().isEmpty());
  }

  @Test
  void theFailureOfAReplicaIsReported() {
    ActorRef<GroupManager.Command> manager = start(founding("meta"));
    await(manager, GroupManager.Hosted::registered);
    manager.tell(new GroupManager.ReplicaFailed("meta", new ReplicaFailure("disk full", false)));
    assertThat(await(manager, hosted -> !hosted.failures().isEmpty()).failures()).containsEntry("meta", new ReplicaFailure("disk full", false));
  }

  @Test
  void aVoterThatLostItsDataIsNotStarted() {
    for (RegistryCommand command : List.of(RegistryFixture.found(),
        registerHere("the folder that it had"), registerHere("an emptied one"))) {
      meta.apply(command);
    }
    ActorRef<GroupManager.Command> manager = start(new TreeMap<>());
    GroupManager.Hosted lost = await(manager, hosted -> hosted.failures().size() == 2);
    assertThat(lost.failures().get("g1").reason()).contains("flotilla nodes repair n1");
    assertThat(lost.groupsToRepair()).containsExactly("g1", "meta");
    host.expectNoMessage(Duration.ZERO);
  }

  /** A crash interrupted the deletion of a replica. What is left of it must not run, because its votes may be lost. */
  @Test
  void anInterruptedDeletionContinuesAfterARestart() {
    meta.beSilent(true);
    HostedReplica leaving = new HostedReplica("g2", 0, 0, new TreeSet<>(List.of("n1")));
    disk.write(NodeRecord.CODEC.encode(
        NodeRecord.blank("folder").foundedBy(new TreeMap<>(Map.of("n1", "folder")), List.of(leaving)).withLeaving("g2")));
    await(start(founding("g2", "meta")), hosted -> hosted.groups().isEmpty());
    host.expectNoMessage(Duration.ZERO);
  }

  @Test
  void aRecordThatCannotBeReadStopsTheNode() {
    disk.write(new byte[] {99});
    TestProbe<Object> watcher = meta.testKit.createTestProbe();
    watcher.expectTerminated(start(founding("meta")));
  }

  private ActorRef<GroupManager.Command> start(SortedMap<String, SortedSet<String>> founding) {
    return meta.testKit.spawn(GroupManager.create(new GroupManager.Settings(meta.contact("n1"), Optional.of("http://127.0.0.1:8080"),
        "", founding, Duration.ofMillis(20), "new-folder"), meta.directory, meta.actors, meta.groups, disk,
        new QuarantineMarks(marks, this::copy),
        new NodeGate(meta.directory, new MemoryFolder()), FakeMeta::replica, host.getRef()));
  }

  private String copy() {
    if (!canCopy) {
      throw new UncheckedIOException("no space", new IOException());
    }
    return "a copy";
  }

  private RegistryCommand registerHere(String folderId) {
    return new RegistryCommand.RegisterNode("n1", "127.0.0.1", meta.contact("n1").port(), Optional.empty(), "", folderId);
  }

  private static SortedMap<String, SortedSet<String>> founding(String... groups) {
    SortedMap<String, SortedSet<String>> founding = new TreeMap<>();
    for (String group : groups) {
      founding.put(group, new TreeSet<>(List.of("n1")));
    }
    return founding;
  }

  /** The next group that the manager starts, with the first voters in its log. */
  private String started() {
    HostCommand.StartReplica start = host.expectMessageClass(HostCommand.StartReplica.class);
    Membership bootstrap = start.replica().bootstrap();
    return start.replica().groupId() + " " + bootstrap.voters().stream().map(PeerId::toString).toList();
  }

  private GroupManager.Hosted await(ActorRef<GroupManager.Command> manager, Predicate<GroupManager.Hosted> condition) {
    TestProbe<GroupManager.Hosted> probe = meta.testKit.createTestProbe(GroupManager.Hosted.class);
    return probe.awaitAssert(() -> {
      manager.tell(new GroupManager.GetHosted(probe.getRef()));
      GroupManager.Hosted hosted = probe.receiveMessage();
      assertThat(condition.test(hosted)).as("%s", hosted).isTrue();
      return hosted;
    });
  }
}
