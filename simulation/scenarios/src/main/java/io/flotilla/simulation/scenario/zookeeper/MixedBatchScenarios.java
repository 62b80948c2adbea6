package io.flotilla.simulation.scenario.zookeeper;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.simulation.world.DiskConditions;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import io.flotilla.zookeeper.tree.TreeCommand;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** Reads that travel in the command of the writes around them. */
final class MixedBatchScenarios {
  private static final String PATH = "/a";
  private static final Op WATCHING_READ = new Op.GetData(PATH, true);
  private static final int KEPT_ANSWER_BYTES = 1_500_000;

  private final World world;
  private final ZooKeeperStory story;
  private final Node gateway;
  private final SimulatedClient client;

  MixedBatchScenarios(World world) {
    this.world = world;
    story = new ZooKeeperStory(world, ZooKeeperStory.Setup.USUAL.withSessionAnswerBytes(KEPT_ANSWER_BYTES));
    story.allowLongPipelines();
    gateway = story.follower(0);
    client = story.connect(gateway);
    story.create(client, Op.Mode.PERSISTENT, PATH);
  }

  /** The reply is lost, and another client changes the znode. The repetition must get the old answers, and each watch its event. */
  void repeatedAtNextLeader() {
    Node leader = story.leader();
    SimulatedClient other = story.connect(leader, story.follower(1));
    List<Call> calls = sendTogether(List.of(story.set(PATH), WATCHING_READ, story.set(PATH), WATCHING_READ));
    story.expect(() -> calls.getFirst().effect.isPresent(), "the batch is not applied");
    world.network().cut(leader, gateway);
    story.call(other, story.set(PATH));
    leader.crash();
    calls.forEach(call -> story.expectAnswer(call, Wire.OK));
    story.repeatAll(TreeCommand.WriteAndRead.class);
    story.end();
    require(client.events().size() == 2, WatchLaw.EXACT, "two watches get %s", client.events());
    story.expectLosses(client);
  }

  /** Together, the reads have more bytes than the tree keeps for batches that are sent again. */
  void manyRepeated() {
    story.create(client, Op.Mode.PERSISTENT, "/page");
    story.call(client, new Op.SetData("/page", "x".repeat(3_900), Wire.ANY_VERSION));
    List<SimulatedClient> crowd = Stream.generate(() -> story.connect(gateway)).limit(45).toList();
    Node leader = story.leader();
    List<Call> calls = new ArrayList<>();
    gateway.pause();
    Call first = client.send(story.set(PATH)); // The others wait for this write, and then leave together.
    story.advance(1);
    for (SimulatedClient each : crowd) {
      calls.add(each.send(story.set(PATH)));
      Collections.nCopies(16, new Op.GetData("/page", false)).forEach(each::send);
    }
    story.advance(1);
    gateway.resume();
    story.expectAnswer(first, Wire.OK);
    world.network().cut(leader, gateway); // So the gateway's own replica cannot answer the batches either.
    story.expect(() -> calls.stream().anyMatch(call -> call.effect.isPresent()), "no batch is applied");
    leader.crash();
    calls.forEach(call -> story.expectAnswer(call, Wire.OK));
    story.end();
  }

  /** Each read ends its batch. The requests behind it must not enter the log again each time. */
  void largeReads() {
    story.create(client, Op.Mode.PERSISTENT, "/large");
    story.call(client, new Op.SetData("/large", "x".repeat(70_000), Wire.ANY_VERSION));
    List<Op> ops = new ArrayList<>();
    for (int round = 0; round < 12; round++) {
      ops.addAll(List.of(story.set(PATH), new Op.GetData("/large", true)));
    }
    sendTogether(ops).forEach(call -> story.expectAnswer(call, Wire.OK));
    int logged = story.laws.commands().stream()
        .mapToInt(command -> command instanceof TreeCommand.WriteAndRead mixed ? mixed.write().run().operations().size() : 0).sum();
    require(logged >= ops.size() && logged <= 3 * ops.size(), "Bounded memory", "mixed batches have %d requests", logged);
    story.end();
  }

  /** Only the writes fail. */
  void fullGroup() {
    world.nodes().forEach(node -> node.disk().become(DiskConditions.FAST.with(DiskConditions.Space.LITTLE)));
    story.advance(500);
    List<Op> ops = List.of(story.set(PATH), WATCHING_READ, new Op.Delete(PATH, 0), story.set(PATH), new Op.Sync(PATH));
    sendTogether(ops).forEach(call -> story.expectAnswer(call, call.op instanceof Op.SetData ? Wire.FULL : Wire.OK));
    story.end();
    story.expectLosses(client);
  }

  /** The gateway gets all of them while an earlier request is in progress. */
  private List<Call> sendTogether(List<Op> ops) {
    gateway.pause();
    client.send(new Op.Sync(PATH));
    List<Call> calls = ops.stream().map(client::send).toList();
    story.advance(1);
    gateway.resume();
    return calls;
  }
}
