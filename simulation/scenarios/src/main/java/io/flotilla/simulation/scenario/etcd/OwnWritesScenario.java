package io.flotilla.simulation.scenario.etcd;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.etcd.wire.KvMessages.PutRequest;
import io.flotilla.simulation.world.Delay;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.Slowdown;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** A serializable range sees the writes that its node has answered, and still needs no majority. */
final class OwnWritesScenario {
  private static final String LAW = "Own writes";
  private static final Duration WITHOUT_MAJORITY = Duration.ofSeconds(2);

  private OwnWritesScenario() {}

  /** The follower's disk is slow, so the leader answers each write before the follower has applied it. */
  static void play(World world) {
    EtcdStory story = new EtcdStory(world);
    Node node = story.follower();
    story.advance(3_000); // A router avoids a replica that has refused a query during its start.
    node.slowdowns().begin(new Slowdown(Slowdown.Part.SYNC, Delay.millis(20, 40)));
    for (int round = 0; round < 10; round++) {
      long written = KvClient.revisionOf(story.expectSuccess(story.kv.put(node, withoutPrevious(story.kv.putOf("a", 0, 0)))).header());
      long asked = round % 2 == 0 ? 0 : written;
      var answer = story.await(story.kv.range(node, KvClient.rangeOf(KvClient.ALL, asked, 0, true)));
      require(answer.response().filter(range -> KvClient.revisionOf(range.header()) >= written).isPresent(), LAW,
          "after a put at revision %d, a range gets %s", written, answer);
    }

    story.put(node, "b");
    story.nodes().stream().filter(other -> other != node).forEach(Node::crash);
    world.advance(Duration.ofMillis(world.random().nextInt(1_000)));
    CompletableFuture<Boolean> isAnswered = story.kv.range(node, KvClient.rangeOf(KvClient.ALL, 0, 0, true))
        .thenApply(answer -> answer.response().isPresent());
    require(world.kernel().until(() -> isAnswered.getNow(false), WITHOUT_MAJORITY), LAW, "a serializable range needs a majority");
  }

  /** To return the previous value, the node would wait for its replica. */
  private static PutRequest withoutPrevious(PutRequest put) {
    return new PutRequest(put.key(), put.value(), put.lease(), false, false, false);
  }
}
