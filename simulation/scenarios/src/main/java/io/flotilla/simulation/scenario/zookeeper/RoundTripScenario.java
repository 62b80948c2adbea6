package io.flotilla.simulation.scenario.zookeeper;

import io.flotilla.simulation.scenario.RoundTrips;
import io.flotilla.simulation.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Counts the round trips of a client at a follower. */
final class RoundTripScenario {
  private static final String PATH = "/a";
  private static final int WRITE_TRIPS = 1;

  private final ZooKeeperStory story;
  private final SimulatedClient client;
  private final RoundTrips trips;
  private final int readTrips;

  RoundTripScenario(World world, ZooKeeperStory.Setup setup) {
    story = new ZooKeeperStory(world, setup);
    story.cluster.expectDone(ZooKeeperStory.LIMIT, () -> story.cluster.placement("n1").setBalancing(false));
    story.allowLongPipelines();
    client = story.connect(story.follower(0));
    story.create(client, Op.Mode.PERSISTENT, PATH);
    trips = new RoundTrips(world);
    readTrips = setup.hasLocalReads() ? 0 : 1;
  }

  void play() {
    expect("setData", WRITE_TRIPS, () -> story.call(client, story.set(PATH)));
    expect("getData", readTrips, () -> story.call(client, new Op.GetData(PATH, false)));
    expect("sync", 1, () -> story.call(client, new Op.Sync(PATH)));
    // The first write leaves before the other requests have arrived. Then comes the first read, and then all the rest.
    expect("an alternating pipeline", 2 * WRITE_TRIPS + readTrips, this::alternate);
    expect("a lock and its unlock", 2 * WRITE_TRIPS + 2 * readTrips, this::lockAndUnlock);

    SimulatedClient watcher = story.connect(story.follower(0));
    story.call(watcher, new Op.AddWatch(PATH, false));
    expect("the event of a setData", WRITE_TRIPS, () -> writeAndAwaitEvent(watcher));
    expect("a watcher's setData", WRITE_TRIPS, () -> story.call(watcher, story.set(PATH)));
    expect("a watcher's getData", readTrips, () -> story.call(watcher, new Op.GetData(PATH, true)));
    story.end();
  }

  /** Between an event and the next read, the gateway has no watch at all. */
  static void onlyWatchIsSetAgain(World world) {
    ZooKeeperStory story = new ZooKeeperStory(world);
    SimulatedClient writer = story.connect(story.leader());
    SimulatedClient watcher = story.connect(story.follower(0));
    story.create(writer, Op.Mode.PERSISTENT, PATH);
    for (int events = 1; events <= 5; events++) {
      story.call(watcher, new Op.GetData(PATH, true));
      story.call(writer, story.set(PATH));
      story.advance(10);
      world.check(watcher.events().size() == events, "Round trips", "event %d has not followed its write", events);
    }
    story.end();
  }

  private void alternate() {
    List<Op> ops = new ArrayList<>();
    for (int round = 0; round < 50; round++) {
      ops.addAll(List.of(story.set(PATH), new Op.GetData(PATH, false)));
    }
    story.call(client, ops.toArray(Op[]::new));
  }

  /** The calls of kazoo's recipe. */
  private void lockAndUnlock() {
    story.call(client, new Op.Exists(PATH, false));
    story.create(client, Op.Mode.EPHEMERAL, PATH + "/lock");
    story.call(client, new Op.GetChildren(PATH, false));
    story.call(client, new Op.Delete(PATH + "/lock", Wire.ANY_VERSION));
  }

  private void writeAndAwaitEvent(SimulatedClient watcher) {
    int before = watcher.events().size();
    client.send(story.set(PATH));
    story.expect(() -> watcher.events().size() > before, "the event is lost");
  }

  private void expect(String name, int expected, Runnable operation) {
    trips.expect(name, expected, () -> {
      operation.run();
      return CompletableFuture.completedFuture(null);
    });
  }
}
