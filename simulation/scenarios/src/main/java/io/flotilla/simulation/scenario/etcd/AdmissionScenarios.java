package io.flotilla.simulation.scenario.etcd;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.etcd.gateway.Metadata;
import io.flotilla.etcd.wire.EtcdError;
import io.flotilla.etcd.wire.KvMessages.PutRequest;
import io.flotilla.etcd.wire.KvMessages.PutResponse;
import io.flotilla.simulation.scenario.etcd.EtcdStory.Answer;
import io.flotilla.simulation.world.Delay;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.Slowdown;
import io.flotilla.simulation.world.World;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** One user sends more than its node admits. */
final class AdmissionScenarios {
  private static final String NO_STARVATION = "No starvation";
  private static final int VALUE_BYTES = 60_000;

  private final EtcdStory story;
  private final Node node;

  AdmissionScenarios(World world) {
    story = new EtcdStory(world);
    node = story.leader();
    story.nodes().forEach(each -> each.slowdowns().begin(new Slowdown(Slowdown.Part.SYNC, Delay.millis(5, 10))));
  }

  /** A quiet user passes the flood's queue, and the flood's own requests leave it in their order. */
  void quietUserBesideAFlood() {
    List<CompletableFuture<Answer<PutResponse>>> flood = flood(60);
    long quiet = revisionOf(put("quiet", 0));
    List<Long> revisions = flood.stream().map(this::revisionOf).toList();
    require(quiet < revisions.get(30), NO_STARVATION, "the quiet user's put has revision %d, behind those of %s", quiet, revisions);
    require(revisions.get(10) < revisions.getLast(), NO_STARVATION, "later puts overtake earlier ones: %s", revisions);
  }

  /** The majority returns while the refused writes could still be applied. */
  void floodWithoutAMajority() {
    List<Node> others = story.nodes().stream().filter(other -> other != node).toList();
    others.forEach(Node::crash);
    List<CompletableFuture<Answer<PutResponse>>> flood = flood(160);
    story.advance(20);
    int waiting = story.throttle(node).waiting();
    story.advance(1_000);
    require(story.throttle(node).waiting() < waiting, NO_STARVATION, "writes without an answer keep the whole window");
    Optional<EtcdError> error = story.await(flood.getLast()).error();
    require(error.equals(Optional.of(EtcdError.TOO_MANY_REQUESTS)), NO_STARVATION, "the last waiter ends with %s", error);
    others.forEach(Node::start);
    flood.forEach(story::await);
    story.advance(4_000);
    expectRecovery();
  }

  /** The pause ends the waiters' time, although their group is healthy afterwards. */
  void floodAtAPausedNode() {
    List<CompletableFuture<Answer<PutResponse>>> flood = flood(130);
    story.advance(2);
    node.pause();
    story.advance(2_400);
    node.resume();
    List<EtcdError> errors = flood.stream().flatMap(put -> story.await(put).error().stream()).toList();
    require(errors.contains(EtcdError.TOO_MANY_REQUESTS), NO_STARVATION, "the late waiters end with %s", errors);
    story.advance(4_000);
    expectRecovery();
  }

  private void expectRecovery() {
    Stream.generate(() -> put("flood", VALUE_BYTES)).limit(40).toList().forEach(story::expectSuccess);
    story.kv.checkRefusedWrites();
  }

  private List<CompletableFuture<Answer<PutResponse>>> flood(int count) {
    List<CompletableFuture<Answer<PutResponse>>> puts = Stream.generate(() -> put("flood", VALUE_BYTES)).limit(count).toList();
    story.expect(() -> story.throttle(node).waiting() > count / 2, "the flood does not wait");
    return puts;
  }

  private CompletableFuture<Answer<PutResponse>> put(String address, int bytes) {
    PutRequest put = story.kv.putOf(address, 0, bytes);
    return story.kv.put(node, new Metadata(address, Optional.empty(), Optional.empty(), false, Optional.empty()),
        new PutRequest(put.key(), put.value(), 0, false, false, false));
  }

  private long revisionOf(CompletableFuture<Answer<PutResponse>> put) {
    return KvClient.revisionOf(story.expectSuccess(put).header());
  }
}
