package io.flotilla.simulation.scenario.zookeeper;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.simulation.world.Delay;
import io.flotilla.simulation.world.LinkConditions;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import io.flotilla.zookeeper.gateway.CloseReason;
import io.flotilla.zookeeper.gateway.TreeClient;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Each watch gets its events, in order with the answers. In the first three scenarios, the feed and the replies overtake each other. */
final class WatchScenarios {
  private static final String PATH = "/a";
  private static final int ROUNDS = 12;

  private final World world;
  private final ZooKeeperStory story;
  private final SimulatedClient writer;

  WatchScenarios(World world) {
    this(world, ZooKeeperStory.Setup.USUAL);
  }

  WatchScenarios(World world, ZooKeeperStory.Setup setup) {
    this.world = world;
    story = new ZooKeeperStory(world, setup);
    writer = story.connect(story.follower(1));
    story.create(writer, Op.Mode.PERSISTENT, PATH);
  }

  /** The connection has no other watch. Its gateway's feed is busy for a neighbour. */
  void changeBetweenReadAndWatch() {
    for (Node gateway : gateways()) {
      story.call(story.connect(gateway), new Op.AddWatch(PATH, false));
      overtakeRead(gateway);
      race(story.connect(gateway), new Op.GetData(PATH, true));
    }
  }

  /** The leader's answer to a read is slow, and the feed's page with a later write is not. */
  private void overtakeRead(Node gateway) {
    SimulatedClient watcher = story.connect(gateway);
    Delay slow = Delay.micros(50_000, 60_000);
    world.network().setConditions(story.leader(), gateway, new LinkConditions(slow, slow, 0, 0, 0, 0));
    watcher.send(new Op.GetData(PATH, true));
    story.advance(3);
    world.network().setConditions(LinkConditions.RELIABLE);
    story.call(writer, story.set(PATH));
    story.end();
  }

  /** A persistent watch fires all the time, also while the reads of one-time watches are in progress. */
  void eventOvertakesAnswer() {
    for (Node gateway : gateways()) {
      SimulatedClient watcher = story.connect(gateway);
      story.call(watcher, new Op.AddWatch(PATH, true));
      race(watcher, new Op.Exists(PATH, true));
    }
  }

  /** The reads set no watch, and see the writes whose events are still in the feed. */
  void dataBeforeEvent() {
    for (Node gateway : gateways()) {
      SimulatedClient watcher = story.connect(gateway);
      story.call(watcher, new Op.AddWatch(PATH, false));
      race(watcher, new Op.GetData(PATH, false));
    }
  }

  private List<Node> gateways() {
    return List.of(story.startNodeWithoutReplica(), story.follower(0));
  }

  /** Makes the read at about the time of a write, again and again. */
  private void race(SimulatedClient watcher, Op read) {
    story.reorderMessages();
    for (int round = 0; round < ROUNDS; round++) {
      Op write = story.set(PATH);
      world.after(Duration.ofMillis(world.random().nextInt(10)), () -> writer.send(write));
      story.advance(world.random().nextInt(20));
      story.call(watcher, read);
      story.advance(10);
      story.awaitIdle(writer);
    }
    story.end();
  }

  /** The gateway has no replica. It still reaches the old leader, which never sees the write. */
  void feedAtDeposedLeader() {
    SimulatedClient watcher = story.connect(story.startNodeWithoutReplica());
    story.call(watcher, new Op.GetData(PATH, true));
    Node old = story.leader();
    for (Node follower : List.of(story.follower(0), story.follower(1))) {
      world.network().cut(old, follower);
      world.network().cut(follower, old);
    }
    story.expect(() -> story.cluster.leader(TreeClient.GROUP).filter(node -> !node.equals(old.id())).isPresent(),
        "no new leader");
    story.call(story.connect(story.leader()), story.set(PATH));
    boolean hasEvent = world.kernel().until(() -> !watcher.events().isEmpty(), Duration.ofSeconds(2));
    require(hasEvent, ZooKeeperStory.PROGRESS, "the feed hangs");
    world.network().heal();
    story.end();
  }

  /** The leader remembers only a few changes. The gateway is paused during more. */
  void leaderForgetsPosition() {
    Node gateway = story.startNodeWithoutReplica();
    SimulatedClient watcher = story.connect(gateway);
    story.create(writer, Op.Mode.PERSISTENT, "/watched");
    story.call(watcher, new Op.GetData("/watched", true));
    gateway.pause();
    story.call(writer, story.set(PATH));
    story.advance(5);
    story.call(writer, story.set("/watched"));
    story.call(writer, Stream.generate(() -> story.set(PATH)).limit(30).toArray(Op[]::new));
    gateway.resume();
    story.expect(() -> !watcher.events().isEmpty(), "the event is lost");
    story.expectLosses(watcher, CloseReason.FEED_LOST);
    story.end();
  }

  /** All watches miss a change. The client leaves again before it has the events of its later pieces. */
  void reconnectBetweenPieces() {
    SimulatedClient watcher = story.connect(story.follower(0), story.leader(), story.follower(1));
    story.create(writer, Op.Mode.PERSISTENT, "/b", "/c", "/d", "/e");
    story.call(watcher, new Op.GetData(PATH, true), new Op.GetData("/b", true), new Op.GetData("/c", true),
        new Op.GetData("/d", true), new Op.GetChildren("/e", true));
    story.expectAnswer(watcher.send(new Op.Exists("/e/f", true)), Wire.NO_NODE);
    watcher.cutSocket();
    story.call(writer, story.set(PATH), story.set("/b"), story.set("/c"), new Op.Delete("/d", 0),
        new Op.Create("/e/f", Op.Mode.PERSISTENT));
    watcher.hangUpAfterNextPiece();
    watcher.hangUp();
    story.awaitIdle(watcher);
    story.expectLosses(watcher, CloseReason.DISCONNECTED, CloseReason.DISCONNECTED);
    require(watcher.events().size() == 6, WatchLaw.EXACT, "six watches get %s", watcher.events());
    story.end();
  }

  /** The end of a session has more changes than fit into a page, and a run of reads has more answers than fit into a reply. */
  void pagesAndLargeAnswers() {
    SimulatedClient watcher = story.connect(story.follower(0));
    String parent = PATH + "/" + "p".repeat(100_000);
    story.create(writer, Op.Mode.PERSISTENT, parent);
    story.create(writer, Op.Mode.EPHEMERAL, IntStream.range(0, 6).mapToObj(child -> parent + "/" + child).toArray(String[]::new));
    story.call(watcher, new Op.AddWatch(PATH, true), new Op.AddWatch(parent, false));
    story.call(writer, new Op.CloseSession());
    story.call(watcher, Collections.nCopies(13, new Op.GetChildren(PATH, true)).toArray(Op[]::new));
    require(watcher.events().size() == 12, WatchLaw.EXACT, "six deletes give %d events", watcher.events().size());
  }

  /**
   * The names of the children take three messages. Clients list them while the first child changes its name, which is in the first
   * piece, and the {@code Stat} in the last. In the second round, the leader dies at about the time of the pieces.
   */
  void childrenInPieces() {
    for (int child = 1; child <= 4; child++) {
      story.create(writer, Op.Mode.PERSISTENT, PATH + "/z" + child + "c".repeat(3_000));
    }
    story.create(writer, Op.Mode.PERSISTENT, firstChild(0));
    Node remote = story.startNodeWithoutReplica();
    List<SimulatedClient> listers = Stream.of(remote, remote, story.follower(0)).map(story::connect).toList();
    Node leader = story.leader();
    LinkConditions slow = new LinkConditions(Delay.millis(10, 12), Delay.micros(50, 150), 0, 0, 0, 0);
    world.network().setConditions(remote, leader, slow);
    int renames = 0;
    for (boolean leaderDies : List.of(false, true)) {
      List<Call> lists = listers.stream().map(lister -> lister.send(new Op.GetChildren(PATH, true))).toList();
      if (leaderDies) {
        world.after(Duration.ofMillis(20 + world.random().nextInt(80)), leader::crash);
      }
      for (; !lists.stream().allMatch(Call::isDone); renames++) {
        Op.Write create = new Op.Create(firstChild(renames + 1), Op.Mode.PERSISTENT);
        Call rename = writer.send(new Op.Multi(List.of(new Op.Delete(firstChild(renames), 0), create)));
        story.expect(rename::isDone, "a write does not end");
        story.advance(8);
      }
      // An election can take longer than a client waits.
      lists.stream().filter(list -> !(leaderDies && list.isLost)).forEach(list -> story.expectAnswer(list, Wire.OK));
    }
    story.expect(() -> !leader.isUp(), "the leader does not die");
    story.end();
  }

  private static String firstChild(int number) {
    return PATH + "/" + (10_000 + number);
  }
}
