package io.flotilla.simulation.scenario.zookeeper;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.simulation.world.Delay;
import io.flotilla.simulation.world.DiskConditions;
import io.flotilla.simulation.world.LinkConditions;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import io.flotilla.zookeeper.gateway.CloseReason;
import io.flotilla.zookeeper.gateway.TreeOutcome;
import io.flotilla.zookeeper.tree.TreeCommand;
import io.flotilla.zookeeper.tree.TreeQuery;
import io.flotilla.zookeeper.tree.TreeReply;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/** A session's requests take effect in order and at most once, although the router repeats and reorders them. */
final class OrderScenarios {
  private static final String PATH = "/a";

  private OrderScenarios() {}

  /** The gateway does not hear of the commit. Its router sends the run to the next leader. */
  static void leaderDiesAfterCommit(World world) {
    ZooKeeperStory story = new ZooKeeperStory(world);
    Node leader = story.leader();
    Node gateway = story.follower(0);
    SimulatedClient client = story.connect(gateway);
    story.create(client, Op.Mode.PERSISTENT, PATH);
    world.network().cut(leader, gateway);
    Call write = client.send(story.set(PATH));
    Call next = client.send(new Op.Create(PATH + "/", Op.Mode.SEQUENTIAL));
    story.expect(() -> write.effect.isPresent(), "the write is not applied");
    leader.crash();
    story.expectAnswer(next, Wire.OK);
    story.expectLosses(client);
    story.end();
  }

  static void copyAfterNextRun(World world) {
    ZooKeeperStory story = new ZooKeeperStory(world);
    SimulatedClient client = story.connect(story.follower(0));
    story.create(client, Op.Mode.PERSISTENT, PATH);
    story.call(client, story.set(PATH));
    story.call(client, story.set(PATH));
    story.repeatAll(TreeCommand.Write.class);
    story.call(client, story.set(PATH));
    story.expectLosses(client);
    story.end();
  }

  /** The write is applied, but no reply reaches the gateway. */
  static void noAnswer(World world) {
    ZooKeeperStory story = new ZooKeeperStory(world);
    Node gateway = story.follower(0);
    SimulatedClient client = story.connect(gateway, story.leader());
    story.create(client, Op.Mode.PERSISTENT, PATH);
    world.network().cut(story.leader(), gateway);
    Call write = client.send(story.set(PATH));
    story.expect(write::isDone, "the write does not end");
    require(write.isLost && write.effect.isPresent(), ZooKeeperStory.PROGRESS, "%s ends with %s", write, write.error);
    story.call(client, new Op.GetData(PATH, false));
    story.expectLosses(client, CloseReason.NO_ANSWER);
    story.end();
  }

  /** One write arrives before the client's next handshake, and one after the first write of that connection. */
  static void writeAfterReconnect(World world) {
    ZooKeeperStory story = new ZooKeeperStory(world);
    Node gateway = story.follower(0);
    SimulatedClient client = story.connect(gateway, story.follower(1));
    story.create(client, Op.Mode.PERSISTENT, PATH);
    story.call(client, story.set(PATH), story.set(PATH));
    LinkConditions slow = new LinkConditions(Delay.millis(250, 280), Delay.micros(50, 150), 0, 0, 0, 0);
    world.network().setConditions(gateway, story.leader(), slow);
    Call late = client.send(story.set(PATH));
    story.advance(2);
    client.hangUp();
    story.call(client, story.set(PATH));
    story.advance(300);
    require(late.effect.isEmpty(), ZooKeeperStory.PROGRESS, "the write was not late");
    world.network().setConditions(LinkConditions.RELIABLE);

    Call early = client.send(story.set(PATH));
    story.expect(() -> early.effect.isPresent(), "the write is not applied");
    client.hangUp();
    story.call(client, new Op.GetData(PATH, false));
    story.end();
  }

  /** Reads, writes and deletes follow each other at random. A failed {@code multi} leaves nothing behind. */
  static void pipelines(World world) {
    ZooKeeperStory story = new ZooKeeperStory(world);
    SimulatedClient client = story.connect(story.follower(0));
    story.create(client, Op.Mode.PERSISTENT, PATH);
    story.reorderMessages();
    Op.Create child = new Op.Create(PATH + "/b", Op.Mode.EPHEMERAL);
    List<Op> ops = new ArrayList<>();
    for (int round = 0; round < 4; round++) {
      ops.addAll(List.of(story.set(PATH), child, new Op.GetChildren(PATH, true), new Op.Delete(child.path(), 0),
          new Op.Multi(List.of(story.set(PATH), child, new Op.Delete(PATH, Wire.ANY_VERSION)))));
    }
    Collections.shuffle(ops, world.random());
    ops.forEach(client::send);
    story.expectAnswer(client.send(new Op.CloseSession()), Wire.OK);
    story.end();
  }

  /** The client closes its socket right behind its requests. A long pipeline also has frames that the socket has not read yet. */
  static void socketClosesBehindRequests(World world) {
    ZooKeeperStory story = new ZooKeeperStory(world);
    SimulatedClient client = story.connect(story.follower(0));
    story.create(client, Op.Mode.EPHEMERAL, PATH);
    List<Call> writes = new ArrayList<>();
    for (int round = 1 + world.random().nextInt(12); round > 0; round--) {
      writes.add(client.send(story.set(PATH)));
      client.send(new Op.Exists(PATH, true));
    }
    client.send(new Op.CloseSession());
    client.leave();
    boolean hasEnded = world.kernel().until(() -> story.laws.sessions.alive().isEmpty(), SessionLaws.TIMEOUT.dividedBy(2));
    require(hasEnded, ZooKeeperStory.PROGRESS, "the session outlives its closeSession");
    writes.forEach(write -> require(write.effect.isPresent(), TreeLaws.IN_ORDER, "%s is left out", write));
    story.end();
  }

  /** The answers of all sessions exceed what the tree keeps. A copy of a write whose answers are gone has no effect. */
  static void largeAnswersOfManySessions(World world) {
    ZooKeeperStory story = new ZooKeeperStory(world, ZooKeeperStory.Setup.USUAL.withSessionAnswerBytes(12_000));
    String path = "/" + "p".repeat(5_000);
    Op multi = new Op.Multi(List.of(new Op.Create(path, Op.Mode.PERSISTENT), new Op.Delete(path, 0)));
    for (int session = 0; session < 6; session++) {
      story.call(story.connect(story.follower(session % 2)), multi);
    }
    TreeOutcome summary = world.kernel().await(story.tree(story.leader()).ask(new TreeQuery.Summarize(), ZooKeeperStory.LIMIT));
    require(summary instanceof TreeOutcome.Replied(TreeReply.Summary tree) && tree.sizeBytes() < 16_000,
        "Bounded memory", "the sessions keep too much: %s", summary);
    List<TreeCommand> writes = story.laws.commands().stream().filter(TreeCommand.Write.class::isInstance).toList();
    TreeOutcome oldest = world.kernel().await(story.repeat(story.leader(), writes.getFirst()));
    TreeOutcome newest = world.kernel().await(story.repeat(story.leader(), writes.getLast()));
    require(oldest instanceof TreeOutcome.Replied(TreeReply.Superseded _) && newest instanceof TreeOutcome.Replied(TreeReply.Answers _),
        ZooKeeperStory.PROGRESS, "the copies get %.100s and %.100s", oldest, newest);
  }

  /**
   * The write that fills the group loses its reply, and its repetition is refused. That is no error for the client. Afterwards it can
   * still connect, read and delete, and keeps its session.
   */
  static void fullGroup(World world) {
    ZooKeeperStory story = new ZooKeeperStory(world,
        ZooKeeperStory.Setup.USUAL.withConfig("flotilla.raft.max-state-size = 16 KiB"));
    Node gateway = story.follower(0);
    SimulatedClient client = story.connect(gateway, story.leader());
    story.create(client, Op.Mode.PERSISTENT, PATH);
    story.call(client, new Op.AddWatch(PATH, false));
    boolean hasFullDisks = world.random().nextBoolean();
    List<String> ballast = IntStream.range(0, hasFullDisks ? 1 : 70).mapToObj(number -> "/" + number).toList();
    world.network().cut(story.leader(), gateway);
    Call filling =
        client.send(new Op.Multi(ballast.stream().<Op.Write>map(path -> new Op.Create(path, Op.Mode.PERSISTENT)).toList()));
    story.expect(() -> filling.effect.isPresent(), "the write is not applied");
    if (hasFullDisks) {
      world.nodes().forEach(node -> node.disk().become(DiskConditions.FAST.with(DiskConditions.Space.LITTLE)));
    }
    story.advance(10);
    world.network().heal();
    story.expect(filling::isDone, "the write does not end");

    story.awaitIdle(client);
    world.advance(SessionLaws.TIMEOUT.dividedBy(3)); // Later answers need a renewal.
    story.expectAnswer(client.send(story.set(PATH)), Wire.FULL);
    story.call(client, new Op.GetData(PATH, false));
    story.call(client, new Op.Multi(ballast.stream().<Op.Write>map(path -> new Op.Delete(path, 0)).toList()));
    world.nodes().forEach(node -> node.disk().become(DiskConditions.FAST));
    story.advance(300);
    story.call(client, story.set(PATH));
    story.expectLosses(client, CloseReason.NO_ANSWER);
    story.end();
  }

  /** The {@code multi} has more parts than earlier levels allow. A late copy must not be applied again. */
  static void multiOfManyParts(World world) {
    ZooKeeperStory story = new ZooKeeperStory(world);
    SimulatedClient client = story.connect(story.follower(0));
    story.create(client, Op.Mode.PERSISTENT, "/a");
    story.call(client, new Op.Multi(Collections.nCopies(10_001, story.set("/a"))));
    story.repeatAll(TreeCommand.Write.class);
    story.end();
  }
}
