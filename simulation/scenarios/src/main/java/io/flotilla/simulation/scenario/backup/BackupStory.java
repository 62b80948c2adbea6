package io.flotilla.simulation.scenario.backup;

import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.kv.BackupCommand;
import io.flotilla.kv.Key;
import io.flotilla.kv.backup.Backups;
import io.flotilla.simulation.cluster.ClusterSimulation;
import io.flotilla.simulation.scenario.Gate;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.scenario.cluster.ShardStory;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Support for directed scenarios of backups. The group g1 is on n1 to n3, and has {@link Witnesses#FIRST} and account 0.
 * The group g2 is on n3 to n5, and has {@link Witnesses#SECOND} and account 2. Backups pass through a {@link Gate}.
 */
final class BackupStory {
  static final String DOOR = "n1";
  static final UUID OWNER = new UUID(1, 1);
  static final Predicate<GroupRequest> TO_G2 = request -> request.groupId().equals("g2");
  static final Predicate<GroupRequest> HOLDS = Gate.commands(BackupCommand.HoldWrites.class);
  static final Predicate<GroupRequest> CUTS = Gate.commands(BackupCommand.Cut.class);
  static final String CONFIG = "flotilla { cluster.balance = off, raft { snapshot-after-entries = 20, log-cache-size = 4 KiB } }";

  final World world;
  final ClusterSimulation cluster;
  final ShardStory shards;
  final Witnesses witnesses;
  final Gate gate;
  final Backups backups;
  /** All requests of backups so far. */
  final List<GroupRequest> sent = new ArrayList<>();

  private BackupStory(World world) {
    this.world = world;
    cluster = ClusterSimulation.of(world, 3, 2).config(CONFIG);
    world.nodes().forEach(Node::start);
    shards = new ShardStory(world, cluster, DOOR, 3, 2);
    shards.expect(() -> cluster.registry().nodes().size() == world.nodes().size(), "the nodes do not join");
    shards.executeAll(Stream.of(new RegistryCommand.AddGroup("g2", new TreeSet<>(List.of("n3", "n4", "n5")), "story", true)));
    moveToG2(Witnesses.SECOND);
    shards.expect(() -> !shards.isMoving(), "the first move does not end");
    witnesses = new Witnesses(shards, DOOR);
    gate = new Gate(cluster.groups(DOOR));
    backups = cluster.backups(DOOR, request -> {
      sent.add(request);
      return gate.send(request);
    });
    expectBackup(OWNER);
    sent.clear();
  }

  static Scenario of(String id, String title, Consumer<BackupStory> play) {
    return new Scenario(id, title, world -> {
      BackupStory story = new BackupStory(world);
      play.accept(story);
      story.shards.end();
    });
  }

  SortedMap<String, String> expectBackup(UUID owner) {
    return Pages.valueOf(witnesses.backUp(backups, owner));
  }

  /** Starts a backup, which must succeed, and waits until the gate holds one of these requests and the others have arrived. */
  CompletableFuture<SortedMap<String, String>> backUpUntil(Predicate<GroupRequest> held) {
    CompletableFuture<SortedMap<String, String>> values = new CompletableFuture<>();
    gate.hold(held);
    shards.go(() -> values.complete(expectBackup(OWNER)));
    shards.expect(gate::isHolding, "the backup does not reach the gate");
    shards.advance(50);
    return values;
  }

  /** Starts one count and one transfer across both groups. */
  void writeMeanwhile() {
    shards.go(witnesses::count);
    shards.go(() -> witnesses.transfer(cluster.client(DOOR), 0, 2));
  }

  void openGateAfter(int millis) {
    shards.advance(millis);
    gate.open();
  }

  /** Only begins the move. */
  void moveToG2(String key) {
    shards.executeAll(Stream.of(new RegistryCommand.MoveShard(shards.shards().shardOf(Key.of(key).utf8()).id(), "g2", false)));
  }

  <T> T await(CompletionStage<T> result) {
    return world.kernel().await(result);
  }
}
