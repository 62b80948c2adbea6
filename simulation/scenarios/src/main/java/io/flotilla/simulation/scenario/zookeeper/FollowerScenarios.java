package io.flotilla.simulation.scenario.zookeeper;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.raft.RaftMessage;
import io.flotilla.raft.actor.RaftPeer;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import io.flotilla.zookeeper.gateway.CloseReason;
import io.flotilla.zookeeper.transfer.TreeBackup;
import io.flotilla.zookeeper.transfer.ZnodeLimits;

/** A gateway whose own replica is behind, is cut off, or installs a snapshot. */
final class FollowerScenarios {
  private static final String PATH = "/a";
  private static final Op READ = new Op.GetData(PATH, false);

  private final World world;
  private final ZooKeeperStory story;
  private final Node follower;
  private final SimulatedClient writer;

  FollowerScenarios(World world, ZooKeeperStory.Setup setup) {
    this.world = world;
    story = new ZooKeeperStory(world, setup);
    follower = story.follower(0);
    writer = story.connect(story.leader());
    story.create(writer, Op.Mode.PERSISTENT, PATH);
  }

  /** Only the leader has the changes before the snapshot. A persistent watch would lose them in a reconnect. */
  void feedAfterSnapshot() {
    SimulatedClient watcher = story.connect(follower);
    story.call(watcher, new Op.AddWatch(PATH, false));
    story.advance(200);
    follower.pause("zookeeper-gateway"); // Otherwise its router would turn to the leader while the replica is behind.
    story.call(writer, story.set(PATH));
    story.advance(100);
    installSnapshot();
    follower.resume();
    story.end();
    story.expectLosses(watcher);
  }

  void backupDuringSnapshot() {
    TreeBackup backup = new TreeBackup(story.tree(follower), new ZnodeLimits(1 << 20, 1 << 20, 1 << 20), 1);
    TreeBackup.Step first = world.kernel().await(backup.firstPage());
    installSnapshot();
    TreeBackup.Step next = world.kernel().await(backup.nextPage());
    require(first instanceof TreeBackup.Page && next instanceof TreeBackup.Page, ZooKeeperStory.PROGRESS,
        "the backup gets %.100s and %.200s", first, next);
  }

  private void installSnapshot() {
    int restores = story.restores();
    world.network().cut(story.leader(), follower);
    for (int write = 0; write < 40; write++) {
      story.call(writer, story.set(PATH));
      story.advance(30);
    }
    world.network().heal();
    story.expect(() -> story.restores() > restores, "the follower installs no snapshot");
    story.advance(100);
  }

  /** For linearizable reads. */
  void readAfterOtherWrite() {
    SimulatedClient client = connectAndFallBehind();
    story.call(writer, story.set(PATH));
    story.call(client, READ);
    story.end();
  }

  void readAfterOwnWrite() {
    SimulatedClient client = connectAndFallBehind();
    story.call(client, story.set(PATH));
    story.call(client, READ);
    story.end();
  }

  void readAfterSync() {
    SimulatedClient client = connectAndFallBehind();
    story.call(writer, story.set(PATH));
    story.call(client, READ, READ, new Op.Sync(PATH));
    story.call(client, READ);
    story.end();
  }

  void readAfterReconnect() {
    SimulatedClient client = story.connect(story.leader(), follower);
    var _ = connectAndFallBehind();
    story.call(writer, story.set(PATH));
    story.call(client, READ);
    client.hangUp();
    story.call(client, READ);
    story.expectLosses(client, CloseReason.DISCONNECTED);
    story.end();
  }

  /** The client only reads. First its node's replica gets no entries, and then its whole node is cut off. */
  void readsWhileCutOff() {
    SimulatedClient client = connectAndFallBehind();
    writeAndKeepReading(client);
    story.expectLosses(client);

    follower.screenWith(_ -> true);
    story.advance(3_000);
    world.network().disconnect(follower);
    writeAndKeepReading(client);
    story.awaitIdle(client);
    require(client.losses().size() == 1, ZooKeeperStory.PROGRESS, "the connections have ended with %s", client.losses());
    story.end();
  }

  private void writeAndKeepReading(SimulatedClient client) {
    story.call(writer, story.set(PATH));
    for (int tenth = 0; tenth < 13; tenth++) {
      client.send(READ);
      world.advance(SessionLaws.TIMEOUT.dividedBy(10));
    }
  }

  /** The follower still gets heartbeats, so it does not know that it is behind. */
  private SimulatedClient connectAndFallBehind() {
    SimulatedClient client = story.connect(follower, story.leader());
    story.advance(100);
    story.call(client, READ);
    follower.screenWith(message -> !(message instanceof RaftPeer.PeerMessage(_, RaftMessage.AppendEntries append, _)
        && !append.entries().isEmpty()));
    return client;
  }
}
