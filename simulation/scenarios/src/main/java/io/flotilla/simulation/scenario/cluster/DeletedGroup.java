package io.flotilla.simulation.scenario.cluster;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.cluster.admin.ClusterAdmin.AdminReply;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.cluster.machines.MachineClient;
import io.flotilla.cluster.machines.MachineClient.Result;
import io.flotilla.cluster.machines.MachineService;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.cluster.registry.GroupEntry;
import io.flotilla.cluster.upgrade.Upgrader;
import io.flotilla.codec.Level;
import io.flotilla.raft.actor.ReplicaSpec;
import io.flotilla.simulation.cluster.ClusterSimulation;
import io.flotilla.simulation.world.Disk;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** An application gives its machine up, deletes the group, and later has a machine of the same name again. n4 never has it. */
final class DeletedGroup {
  private static final String NAME = "tally";
  private static final String GROUP = "tally_1";
  private static final String CLIENT = "n4";
  private static final String LAW = "Deleted groups";
  private static final Duration LIMIT = Duration.ofSeconds(30);

  private final World world;
  private final ClusterSimulation cluster;
  private final Set<String> retired = new HashSet<>();
  private final Map<String, NodeContext> contexts = new HashMap<>();
  private final Map<String, MachineService> services = new HashMap<>();

  private DeletedGroup(World world) {
    this.world = world;
    cluster = ClusterSimulation.of(world, 3, 1).config("flotilla.raft.snapshot-after-entries = 8").with(node -> {
      String id = node.self().id();
      contexts.put(id, node);
      services.put(id, new MachineService(node, id.equals(CLIENT) ? Map.of() : Map.of(NAME, () -> new TallyMachine(world)),
          retired.contains(id) ? Set.of(NAME) : Set.of(), Long.MAX_VALUE));
      return services.get(id);
    });
    world.nodes().forEach(Node::start);
  }

  static void play(World world) {
    new DeletedGroup(world).deleteAndCreateAgain();
  }

  private void deleteAndCreateAgain() {
    await("the first group", () -> cluster.levels().of(GROUP) == Level.HIGHEST && group().filter(this::isOnThreeNodes).isPresent()
        && cluster.view(CLIENT).members().containsKey(GROUP) && contexts.get(CLIENT).folderLevel() == Level.HIGHEST);
    IntStream.range(0, 20).forEach(this::count);
    GroupRequest lateCommand = heldCommand();
    GroupEntry former = group().orElseThrow();
    expectRefusalsWhileInUse();
    OptionalLong seen = OptionalLong.of(cluster.registry().number());

    CompletionStage<AdminReply> deletion = deleteWhileN3Crashes();
    retired.remove("n3");
    world.node("n3").start();
    world.nodes().forEach(node -> node.pause(Upgrader.NAME));
    world.kernel().await(deletion);
    await("the second group", () -> group().filter(GroupEntry::settled).isPresent());
    former.replicas().keySet().forEach(node -> expectErased(former, node));
    expectCommandsToWaitForTheRaise();

    long generation = group().orElseThrow().generation();
    world.kernel().await(cluster.groups(CLIENT).send(lateCommand));
    retire("n3");
    world.advance(Duration.ofSeconds(5));
    AdminReply late = world.kernel().await(cluster.admin("n1").asOf(seen).deleteGroup(GROUP));
    require(group().map(GroupEntry::generation).equals(Optional.of(generation)), LateRequests.LAW, "a late deletion gets %s", late);
    int count = count(0);
    require(count == 1, LAW, "the new group counts %d after its first command", count);
  }

  private void expectCommandsToWaitForTheRaise() {
    CompletionStage<Result> early = services.get(CLIENT).client(NAME).propose(TallyMachine.command(0, 0), Duration.ofSeconds(5));
    world.advance(Duration.ofSeconds(4));
    require(!early.toCompletableFuture().isDone(), "Levels", "a command does not wait for the raise of the new group");
    Result result = world.kernel().await(early);
    require(result instanceof Result.NotApplied, "Levels", "before the raise of the new group, a command gets %s", result);
    world.nodes().forEach(Node::resume);
  }

  private boolean isOnThreeNodes(GroupEntry group) {
    return group.settled() && group.replicas().size() == 3;
  }

  /** A command that its node has made for the present group, but has not sent yet. */
  private GroupRequest heldCommand() {
    List<GroupRequest> held = new ArrayList<>();
    GroupClient holding = request -> {
      held.add(request);
      return new CompletableFuture<>();
    };
    NodeContext node = contexts.get(CLIENT);
    var _ = new MachineClient(NAME, holding, node.directory(), new UUID(0, 1), OptionalLong.of(Long.MAX_VALUE))
        .propose(TallyMachine.command(100, 0), LIMIT);
    return held.getFirst();
  }

  private void expectRefusalsWhileInUse() {
    List.of("n1", "n2").forEach(this::retire);
    expectRefusal("n3 still uses it");
    world.node("n3").crash();
    expectRefusal("n3 does not respond");
    retired.add("n3");
    world.node("n3").start();
    world.advance(Duration.ofSeconds(5));
  }

  private void expectRefusal(String reason) {
    world.advance(Duration.ofSeconds(5));
    AdminReply reply = world.kernel().await(services.get(CLIENT).deleteGroup(NAME));
    require(reply instanceof AdminReply.Conflict(var detail) && detail.contains(reason), LAW, "expected '%s': %s", reason, reply);
  }

  /** n3 agrees, but crashes before it has deleted its replica. */
  private CompletionStage<AdminReply> deleteWhileN3Crashes() {
    CompletionStage<AdminReply> deletion = services.get(CLIENT).deleteGroup(NAME);
    await("the removal", () -> group().isEmpty());
    world.node("n3").crash();
    world.advance(Duration.ofSeconds(5));
    require(!deletion.toCompletableFuture().isDone(), LAW, "the deletion has ended, although n3 has its replica");
    return deletion;
  }

  private void expectErased(GroupEntry former, String node) {
    String persistenceId = ReplicaSpec.persistenceId(GROUP, former.peer(node));
    Disk disk = world.node(node).disk();
    require(disk.journalBytes(persistenceId) + disk.snapshotBytes(persistenceId) == 0, LAW, "%s still has %s", node, persistenceId);
  }

  private void retire(String node) {
    retired.add(node);
    world.node(node).crash();
    world.node(node).start();
  }

  private int count(int number) {
    Result result = world.kernel().await(services.get(CLIENT).client(NAME).propose(TallyMachine.command(number, 0), LIMIT));
    require(result instanceof Result.Replied, "Progress", "command %d gets %s", number, result);
    return TallyMachine.countIn(((Result.Replied) result).reply());
  }

  private Optional<GroupEntry> group() {
    return Optional.ofNullable(cluster.registry().groups().get(GROUP));
  }

  private void await(String what, BooleanSupplier condition) {
    require(world.kernel().until(condition, LIMIT), "Progress", "the cluster does not reach %s: %s", what, group());
  }
}
