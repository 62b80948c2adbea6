package io.flotilla.simulation.scenario.cluster;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.cluster.access.AccessList;
import io.flotilla.cluster.access.Permissions;
import io.flotilla.cluster.admin.ClusterAdmin.AdminReply;
import io.flotilla.cluster.admin.RegistryChanges;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.codec.Level;
import io.flotilla.simulation.cluster.ClusterSimulation;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * An operator's requests stall at n1, and the client repeats them at other nodes. The operator then creates the thing again, or changes it back.
 * Only then does n1 go on.
 */
final class LateRequests {
  static final String LAW = "Late requests";
  private static final String STALLED = "n1";
  private static final String DOOR = "n2";
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final Duration SETTLING = Duration.ofSeconds(2);

  /** A request to a node, with the number that its client has read. */
  private interface Request {
    CompletionStage<AdminReply> sendTo(String node, OptionalLong asOf);
  }

  private final World world;
  private final ClusterSimulation cluster;

  private LateRequests(World world) {
    this.world = world;
    cluster = ClusterSimulation.of(world, 3, 1).config("flotilla.cluster.balance = off");
    world.nodes().forEach(Node::start);
    await("the highest level", () -> cluster.levels().of(Registry.META) == Level.HIGHEST && cluster.registry().nodes().size() == 4);
  }

  static void play(World world) {
    LateRequests story = new LateRequests(world);
    story.delayChangesOfGroups();
    story.delayChangesOfShards();
    story.delayChangesOfNodes();
    story.delayRepair();
    story.delayChangesOfNames();
  }

  private void delayChangesOfGroups() {
    Runnable add = () -> done(() -> cluster.admin(DOOR).addGroup("g2", nodes("n1", "n2", "n3")));
    Function<Registry, ?> g2 = registry -> Optional.ofNullable(registry.groups().get("g2"))
        .map(group -> List.of(group.createdNumber(), group.desired(), group.pinned()));
    Runnable chooseAll = () -> done(() -> cluster.admin(DOOR).changeMembers("g2", nodes("n1", "n2", "n3"), nodes()));
    add.run();
    delay((node, asOf) -> cluster.admin(node).asOf(asOf).removeGroup("g2"), add, g2);
    delay((node, asOf) -> cluster.admin(node).asOf(asOf).changeMembers("g2", nodes("n1", "n2"), nodes()), chooseAll, g2);
    delay((node, asOf) -> cluster.placement(node).asOf(asOf).unpin("g2"),
        () -> done(() -> cluster.admin(DOOR).changeMembers("g2", nodes("n1", "n2"), nodes("n3"))), g2);
  }

  private void delayChangesOfShards() {
    Function<Registry, ?> map = Registry::shards;
    List.of("a", "b", "c", "d").forEach(key -> cluster.put(DOOR, key, key));
    Runnable splitAtY = () -> done(() -> cluster.shards(DOOR).split("s1", Optional.of("y")));
    Runnable merge = () -> done(() -> cluster.shards(DOOR).merge("s1", Optional.empty()));
    done(() -> cluster.shards(DOOR).split("s1", Optional.of("z")));
    splitAtY.run();
    delay((node, asOf) -> cluster.shards(node).asOf(asOf).merge("s1", Optional.empty()), splitAtY, map);
    delay((node, asOf) -> cluster.shards(node).asOf(asOf).split("s1", Optional.empty()), merge, map);
    Runnable moveBack = () -> done(() -> cluster.shards(DOOR).move("s1", "g1"));
    moveBack.run();
    delay((node, asOf) -> cluster.shards(node).asOf(asOf).move("s1", "g2"), moveBack, map);
    delay((node, asOf) -> cluster.shards(node).asOf(asOf).unpin("s1"), moveBack, map);
    cluster.expectAllWrites(DOOR, LIMIT);
  }

  private void delayChangesOfNodes() {
    Function<Registry, ?> n4 = registry -> registry.nodes().get("n4");
    Runnable resume = () -> done(() -> cluster.placement(DOOR).resume("n4"));
    Runnable drain = () -> done(() -> cluster.placement(DOOR).drain("n4", Duration.ofSeconds(5)));
    delay((node, asOf) -> cluster.placement(node).asOf(asOf).pause("n4", Duration.ofHours(1)), resume, n4);
    delay((node, asOf) -> cluster.placement(node).asOf(asOf).drain("n4", Duration.ofSeconds(5)), resume, n4);
    drain.run();
    delay((node, asOf) -> cluster.placement(node).asOf(asOf).resume("n4"), drain, n4);
    delay((node, asOf) -> cluster.placement(node).asOf(asOf).remove("n4"), () -> restartEmpty("n4"), n4);
  }

  /** A late repair must neither replace the good replicas of a later one, nor give up data that the operator may still find. */
  private void delayRepair() {
    Function<Registry, ?> replicas = registry -> registry.groups().get("g1").replicas();
    restartEmpty("n3");
    OptionalLong seen = OptionalLong.of(cluster.registry().number());
    RegistryCommand sent = new RegistryCommand.RepairNode("n3", cluster.folderId("n3"));
    delay((node, asOf) -> cluster.admin(node).asOf(asOf).repairNode("n3"), () -> restartEmpty("n3"), replicas);
    done(() -> cluster.admin(DOOR).repairNode("n3"));
    RegistryChanges stalled = new RegistryChanges(cluster.groups(STALLED), world.node(STALLED).clock()).asOf(seen);
    expectNoChange(() -> replicas.apply(cluster.registry()), () -> stalled.execute(sent));
  }

  private void delayChangesOfNames() {
    AccessList.Token token = new AccessList.Token("id", "app", Optional.empty());
    UnaryOperator<AccessList> add = list -> list.withName("app", Permissions.NONE);
    UnaryOperator<AccessList> addToken = list -> list.withToken("hash", token);
    UnaryOperator<AccessList> addKey = list -> list.withS3Key(new AccessList.Token("key", "app", Optional.empty()));
    changeNames(add);
    delayNames(list -> list.withoutName("app"), add);
    delayNames(list -> list.withName("app", Permissions.ALL), add);
    changeNames(addToken);
    changeNames(addKey);
    delayNames(list -> list.withoutToken("id"), addToken); // A restore brings the same token back.
    delayNames(list -> list.withoutToken("key"), addKey);
  }

  private void delay(Request request, Runnable again, Function<Registry, ?> subject) {
    long seen = cluster.registry().number();
    delay(node -> request.sendTo(node, OptionalLong.of(seen)), again, () -> subject.apply(cluster.registry()));
  }

  /** n1 has read the list before it stalls. */
  private void delayNames(UnaryOperator<AccessList> change, UnaryOperator<AccessList> again) {
    AccessList seen = names();
    delay(node -> cluster.access(node).changeAsOf(seen.number(), node.equals(STALLED) ? seen : names(), change),
        () -> changeNames(again), this::names);
  }

  /** The answer of the second node is lost too, so the third one finds the change done. */
  private void delay(Function<String, CompletionStage<AdminReply>> request, Runnable again, Supplier<?> subject) {
    done(() -> request.apply(DOOR));
    world.advance(SETTLING);
    AdminReply repeated = expectNoChange(subject, () -> request.apply("n3"));
    require(repeated instanceof AdminReply.Done, LAW, "a repeated request gets %s", repeated);
    again.run();
    world.advance(SETTLING);
    expectNoChange(subject, () -> request.apply(STALLED));
  }

  private AdminReply expectNoChange(Supplier<?> subject, Supplier<CompletionStage<AdminReply>> request) {
    Object before = subject.get();
    AdminReply reply = world.kernel().await(request.get());
    Object after = subject.get();
    require(after.equals(before), LAW, "a copy of a request has changed %s to %s", before, after);
    return reply;
  }

  private void restartEmpty(String node) {
    String former = cluster.registry().nodes().get(node).folderId();
    world.node(node).crash();
    world.node(node).disk().lose();
    world.node(node).start();
    await("the new folder of " + node, () -> !cluster.registry().nodes().get(node).folderId().equals(former));
  }

  private AccessList names() {
    return world.kernel().await(cluster.access(DOOR).read()).orElseThrow();
  }

  private void changeNames(UnaryOperator<AccessList> change) {
    done(() -> cluster.access(DOOR).change(names(), change));
  }

  private void done(Supplier<CompletionStage<AdminReply>> request) {
    cluster.expectDone(LIMIT, request);
  }

  private void await(String what, BooleanSupplier condition) {
    require(world.kernel().until(condition, LIMIT), "Progress", "the cluster does not reach %s", what);
  }

  private static SortedSet<String> nodes(String... ids) {
    return new TreeSet<>(List.of(ids));
  }
}
