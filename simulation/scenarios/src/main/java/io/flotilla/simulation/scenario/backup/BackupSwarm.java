package io.flotilla.simulation.scenario.backup;

import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.kv.BackupCommand;
import io.flotilla.kv.RestoreCommand;
import io.flotilla.simulation.cluster.ClusterSimulation;
import io.flotilla.simulation.scenario.Gate;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.scenario.cluster.ShardStory;
import io.flotilla.simulation.scenario.cluster.ShardSwarm;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** Backups and restores, while shards move and nodes fail. */
public final class BackupSwarm {
  private static final String DOOR = "n4";
  private static final int SHARDS = 3;
  private static final int LONGEST_STOP_MILLIS = 1_500;

  private final World world;
  private final RandomGenerator random;
  private final ShardStory story;
  private final Witnesses witnesses;
  private boolean isEnding;

  private BackupSwarm(World world, int groups) {
    this.world = world;
    random = world.newRandom();
    ClusterSimulation cluster = ClusterSimulation.of(world, 3, 1, groups).config(BackupStory.CONFIG);
    world.nodes().forEach(Node::start);
    story = new ShardStory(world, cluster, DOOR, SHARDS, 2);
    story.executeAll(IntStream.range(1, groups)
        .mapToObj(i -> new RegistryCommand.MoveShard(story.shards().shards().get(i).id(), "g" + (i + 1), false)));
    witnesses = new Witnesses(story, DOOR);
  }

  public static Scenario backups() {
    return new Scenario("SWARM7", "Backups", world -> {
      int groups = 2 + world.random().nextInt(2);
      new BackupSwarm(world, groups).play(groups);
    });
  }

  public static Scenario restores() {
    return new Scenario("SWARM8", "Restores", world -> restore(new RestoreStory(world), world.newRandom()));
  }

  private void play(int groups) {
    repeat(witnesses::count, 200);
    for (int client = 0; client < 2; client++) {
      repeat(() -> witnesses.transfer(story.cluster().newClient(DOOR, unsteady()), anyAccount(), anyAccount()), 300);
    }
    repeat(() -> witnesses.backUp(story.cluster().backups(DOOR, unsteady()), BackupStory.OWNER), 300);
    new ShardSwarm(story, random, groups).maybeWithLocalReplicas().disturb();
    isEnding = true;
    world.advance(ShardSwarm.LONGEST_FAULT);
    story.end();
    Pages.valueOf(witnesses.backUp(story.cluster().backups(DOOR, story.cluster().groups(DOOR)), BackupStory.OWNER));
  }

  private void repeat(Runnable work, int longestPauseMillis) {
    story.go(() -> {
      while (!isEnding) {
        work.run();
        story.advance(1 + random.nextInt(longestPauseMillis));
      }
    });
  }

  /** Sometimes delays a part of the requests, and sends late copies of others. */
  private GroupClient unsteady() {
    GroupClient router = story.cluster().groups(DOOR);
    Gate gate = new Gate(router);
    if (random.nextInt(4) == 0) {
      gate.hold(_ -> random.nextInt(8) == 0);
      world.after(Duration.ofMillis(random.nextInt(LONGEST_STOP_MILLIS)), gate::open);
    }
    return request -> {
      if (Gate.commands(BackupCommand.class).test(request) && random.nextInt(10) == 0) {
        world.after(Duration.ofMillis(random.nextInt(LONGEST_STOP_MILLIS)), () -> router.send(request));
      }
      return gate.send(request);
    };
  }

  private int anyAccount() {
    return random.nextInt(story.keys().size());
  }

  /** The command stops several times before it completes, and a client reads meanwhile. */
  private static void restore(RestoreStory story, RandomGenerator random) {
    CompletableFuture<Long> done = new CompletableFuture<>();
    story.shards.go(() -> {
      for (int run = 0; run < 3; run++) {
        story.shards.advance(random.nextInt(2_000));
        story.load(story.restores, random.nextInt(story.keys.size()));
      }
      done.complete(story.complete(story.restores));
    });
    story.shards.go(() -> {
      while (!done.isDone()) {
        story.checkReads();
        story.shards.advance(100);
      }
    });
    new ShardSwarm(story.shards, random, RestoreStory.GROUPS).maybeWithLocalReplicas().disturb();
    story.world.advance(ShardSwarm.LONGEST_FAULT);
    story.await(done);
    story.repeat(RestoreCommand.class);
    story.shards.end();
    story.expectAllKeys();
  }
}
