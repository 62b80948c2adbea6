package io.flotilla.simulation.scenario.cluster;

import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.cluster.sharding.Shard;
import io.flotilla.cluster.sharding.Shard.Move;
import io.flotilla.simulation.Faults;
import io.flotilla.simulation.cluster.MoveWatch;
import io.flotilla.simulation.world.LinkConditions;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Random moves, splits and merges of shards, while clients use the keys and nodes fail. Afterwards, all moves must end. */
public final class ShardSwarm {
  public static final Duration LONGEST_FAULT = Duration.ofSeconds(4);
  private static final Duration CHAOS = Duration.ofSeconds(8);
  private static final int NODES = 3;
  private static final int MAX_SHARDS = 4;
  private static final int MAX_CLIENTS = 6;

  private final World world;
  private final RandomGenerator random;
  private final int groups;
  private final ShardStory story;

  public ShardSwarm(ShardStory story, RandomGenerator random, int groups) {
    this.world = story.world();
    this.random = random;
    this.groups = groups;
    this.story = story;
  }

  public static void play(World world) {
    RandomGenerator random = world.newRandom();
    int groups = 2 + random.nextInt(3);
    int nodes = world.seed() % 4 == 0 ? 5 : NODES;
    ShardStory story = ShardStory.onSharedNodes(world, nodes, groups, 1 + random.nextInt(MAX_SHARDS));
    story.useKeysUntilEnd(1 + random.nextInt(MAX_CLIENTS), 60);
    story.useAllNodesUntilEnd();
    new ShardSwarm(story, random, groups).disturb(nodes);
    story.readAll();
    story.end();
  }

  /** With odd seeds, the clients' node gets a replica of each group. Otherwise only leaders would answer their requests. */
  public ShardSwarm maybeWithLocalReplicas() {
    if (world.seed() % 2 != 0) {
      story.moveReplicasToDoor();
    }
    return this;
  }

  /** Changes shards and stops nodes for a while. The last fault may last for {@link #LONGEST_FAULT} after this method returns. */
  public void disturb() {
    disturb(NODES);
  }

  private void disturb(int nodes) {
    world.network().setConditions(Faults.swarm(random.nextLong()).links());
    int faultsIn10 = random.nextInt(6);
    long untilNanos = world.nowNanos() + CHAOS.toNanos();
    while (world.nowNanos() < untilNanos) {
      if (random.nextInt(10) < faultsIn10) {
        fail(world.node(world.idOf(1 + random.nextInt(nodes))), random);
      } else {
        changeShards();
        repeatOldCommand();
      }
      story.advance(random.nextInt(400));
    }
    world.network().setConditions(LinkConditions.RELIABLE);
  }

  /** Stops a node for a while, in one of three ways. Its records on disk may fail soon afterwards. */
  public static void fail(Node node, RandomGenerator random) {
    World world = node.world();
    Duration pause = Duration.ofMillis(10 + random.nextInt(random.nextInt(4) > 0 ? 500 : (int) LONGEST_FAULT.toMillis()));
    node.disk().records().mayFailWithin(Duration.ofSeconds(1));
    switch (random.nextInt(3)) {
      case 0 -> {
        if (node.isUp()) {
          node.crash();
          world.after(pause, node::start);
        }
      }
      case 1 -> {
        world.network().disconnect(node);
        world.after(pause, () -> world.network().reconnect(node));
      }
      default -> {
        node.pause();
        world.after(pause, node::resume);
      }
    }
  }

  private void repeatOldCommand() {
    List<MoveWatch.Applied> applied = story.cluster().moves().applied();
    if (!applied.isEmpty()) {
      MoveWatch.Applied old = applied.get(random.nextInt(applied.size()));
      world.after(Duration.ofMillis(random.nextInt(20)), () -> story.sendLate(old.groupId(), old.command()));
    }
  }

  /** Does not wait for the reply, so that several changes are in progress. */
  private void changeShards() {
    List<Shard> shards = story.shards().shards();
    Shard shard = shards.get(random.nextInt(shards.size()));
    var _ = switch (random.nextInt(6)) {
      case 0 -> story.admin().split(shard.id(), Optional.of(story.keys().get(random.nextInt(story.keys().size()))));
      case 1 -> story.admin().merge(shard.id(), Optional.empty());
      case 2 -> story.admin().cancel(shard.move().map(Move::number).orElse(0L));
      default -> story.changes().execute(new RegistryCommand.MoveShard(shard.id(), "g" + (1 + random.nextInt(groups)), true));
    };
  }
}
