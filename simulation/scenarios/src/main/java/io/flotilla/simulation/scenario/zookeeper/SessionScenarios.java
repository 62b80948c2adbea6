package io.flotilla.simulation.scenario.zookeeper;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import io.flotilla.zookeeper.gateway.CloseReason;
import io.flotilla.zookeeper.gateway.TreeOutcome;
import io.flotilla.zookeeper.transfer.TreeImports;
import io.flotilla.zookeeper.tree.TreeCommand;
import io.flotilla.zookeeper.tree.TreeReply;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Sessions end neither early nor late, and never return. */
final class SessionScenarios {
  private static final String LOCK = "/lock";
  private static final String NEW_BEGINNING = "Nothing of a copy is reused";
  private static final long UNUSED_ZXID = 1_000_000;
  private static final int TIMEOUT_MILLIS = (int) SessionLaws.TIMEOUT.toMillis();

  private SessionScenarios() {}

  /** Both clients only ping. One knows no other node, and must doubt its lock before it loses it. The other keeps its session. */
  static void gatewayCutOff(World world) {
    ZooKeeperStory story = new ZooKeeperStory(world);
    Node gateway = story.follower(0);
    SimulatedClient stuck = story.connect(gateway);
    SimulatedClient moving = story.connect(gateway, story.leader());
    story.create(stuck, Op.Mode.EPHEMERAL, LOCK);
    story.create(moving, Op.Mode.EPHEMERAL, "/other");
    moving.pauseBeforeReconnects(Duration.ofMillis(600));
    story.expect(() -> story.laws.commands().getLast() instanceof TreeCommand.Renew, "no session is renewed");
    gateway.pause(); // The gateway learns of this renewal late.
    story.advance(800 + world.random().nextInt(100));
    world.network().disconnect(gateway);
    gateway.resume();
    story.expectExpiry(Set.of(stuck.sessionId()));
    require(!stuck.losses().isEmpty(), SessionLaws.NO_EARLY_END, "the client still trusts its lock");
    story.call(moving, new Op.GetData("/other", false));
    world.network().reconnect(gateway);
    story.expect(stuck::hasEnded, "the client does not learn that its session has expired");
    story.end();
  }

  static void lateOpenAndAttach(World world) {
    ZooKeeperStory story = new ZooKeeperStory(world);
    SimulatedClient client = story.connect(story.follower(0), story.follower(1), story.leader());
    story.create(client, Op.Mode.EPHEMERAL, LOCK);
    client.hangUp();
    story.call(client, story.set(LOCK));
    story.repeatAll(TreeCommand.Attach.class);
    story.call(client, story.set(LOCK));
    story.expectLosses(client, CloseReason.DISCONNECTED);

    client.hangUp();
    story.call(client, story.set(LOCK));
    world.kernel().await(story.repeat(story.leader(),
        story.laws.commands().stream().filter(TreeCommand.Attach.class::isInstance).findFirst().orElseThrow()));
    story.repeatAll(TreeCommand.Write.class);
    story.expect(() -> client.losses().contains(CloseReason.SESSION_LOST), "a connection with an old epoch stays open");
    story.call(client, story.set(LOCK), new Op.CloseSession());

    Stream.of(TreeCommand.OpenAt.class, TreeCommand.Attach.class, TreeCommand.Write.class).forEach(story::repeatAll);
    story.end();
  }

  /** The new tree's log starts again, as after a restore. Its sessions must not get the ids of the former ones. */
  static void treeIsRecreated(World world) {
    ZooKeeperStory story = new ZooKeeperStory(world);
    IntStream.range(0, 10).forEach(_ -> story.connect(story.leader()));
    story.recreateTree();
    IntStream.range(0, 10).forEach(_ -> story.connect(story.leader()));
    story.end();
  }

  /** The leader crashes during the step of {@code flotilla restored}. Its copies arrive when new clients hold locks. */
  static void zxidIsRaised(World world) {
    ZooKeeperStory story = new ZooKeeperStory(world, ZooKeeperStory.Setup.USUAL.withConfig("flotilla.raft.snapshot-after-entries = 4"));
    List<SimulatedClient> former = world.nodes().stream().map(story::connect).toList();
    story.create(former.getFirst(), Op.Mode.EPHEMERAL, LOCK);
    story.create(former.getLast(), Op.Mode.PERSISTENT, "/kept");
    former.forEach(client -> story.laws.sessions.onClosing(client.sessionId()));
    story.silenceAll();

    Node leader = story.leader();
    world.after(Duration.ofNanos(world.random().nextInt(2_000_000)), () -> {
      leader.crash();
      leader.start();
    });
    TreeOutcome outcome = world.kernel().await(new TreeImports(story.tree(story.follower(0)), ZooKeeperStory.LIMIT).raiseZxid(UNUSED_ZXID));
    boolean isRaised = outcome instanceof TreeOutcome.Replied(TreeReply.ImportState state) && state.zxid() >= UNUSED_ZXID;
    require(isRaised && story.laws.sessions.alive().isEmpty(), NEW_BEGINNING, "the step ends with %s, and the sessions are %s", outcome,
        story.laws.sessions.alive());

    story.advance(2_000);
    SimulatedClient next = story.connect(story.leader());
    story.create(next, Op.Mode.EPHEMERAL, LOCK);
    story.repeatAll(TreeCommand.RaiseZxid.class);
    story.call(next, story.set(LOCK), story.set("/kept"));
    story.expectLosses(next);
  }

  /** No session or znode ends because of a jump, and no {@code mtime} falls. */
  static void wallClocksJump(World world) {
    ZooKeeperStory story = new ZooKeeperStory(world);
    List<Node> nodes = List.copyOf(world.nodes());
    List<SimulatedClient> clients = nodes.stream().map(story::connect).toList();
    story.create(clients.getFirst(), Op.Mode.EPHEMERAL, LOCK);
    story.create(clients.getFirst(), Op.Mode.TTL, "/ttl");
    for (int round = 0; round < 9; round++) {
      nodes.get(round % nodes.size()).jumpWallClock(Duration.ofHours(world.random().nextInt(-1_000, 1_000)));
      story.call(clients.get(round % nodes.size()), story.set(LOCK), story.set("/ttl"));
      story.advance(50);
    }
    clients.forEach(story::expectLosses);
    story.end();
  }

  /** Late sweeps find things that were due once, and have been renewed or written since. */
  static void sweeps(World world) {
    ZooKeeperStory story = new ZooKeeperStory(world);
    SimulatedClient silent = story.connect(story.follower(0));
    SimulatedClient client = story.connect(story.follower(1));
    story.create(silent, Op.Mode.CONTAINER, LOCK, "/unused");
    story.create(silent, Op.Mode.EPHEMERAL, LOCK + "/holder");
    story.create(client, Op.Mode.TTL, "/ttl");
    story.call(client, new Op.AddWatch(LOCK, true));
    story.advance((int) Op.TTL_MILLIS / 2);
    story.call(client, story.set("/ttl"));
    world.kernel().await(story.repeat(story.leader(), new TreeCommand.Sweep()));
    silent.fallSilent();
    story.expectExpiry(Set.of(silent.sessionId()));
    story.expect(() -> story.laws.history.latest().paths().equals(List.of("/unused")), "a container or a TTL znode does not end");
    story.repeatAll(TreeCommand.Sweep.class);
    story.awaitIdle(client);
    story.end();
  }

  /** All nodes are down for longer than the timeout, and start from snapshots. */
  static void allNodesRestart(World world) {
    ZooKeeperStory story = new ZooKeeperStory(world,
        ZooKeeperStory.Setup.USUAL.withConfig("flotilla.raft.snapshot-after-entries = 4"));
    SimulatedClient client = story.connect(world.nodes().toArray(Node[]::new));
    story.create(client, Op.Mode.EPHEMERAL, LOCK);
    story.call(client, new Op.AddWatch(LOCK, false));
    IntStream.range(0, 8).forEach(_ -> story.call(client, story.set(LOCK)));
    story.advance(50);
    world.nodes().forEach(Node::crash);
    story.advance(2 * TIMEOUT_MILLIS);
    world.nodes().forEach(Node::start);
    story.leader();
    story.repeatAll(TreeCommand.Write.class);
    story.awaitIdle(client);
    story.call(client, story.set(LOCK), new Op.CloseSession());
    story.end();
  }
}
