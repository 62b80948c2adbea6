package io.flotilla.simulation.scenario.etcd;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.etcd.gateway.EtcdBackup;
import io.flotilla.etcd.gateway.Metadata;
import io.flotilla.etcd.store.KeySpan;
import io.flotilla.etcd.store.PageLimits;
import io.flotilla.etcd.wire.KvMessages.PutRequest;
import io.flotilla.etcd.wire.KvMessages.PutResponse;
import io.flotilla.etcd.wire.KvMessages.RequestOp;
import io.flotilla.etcd.wire.KvMessages.TxnRequest;
import io.flotilla.etcd.wire.KvMessages.TxnResponse;
import io.flotilla.etcd.wire.Method;
import io.flotilla.etcd.wire.WatchMessages.Event;
import io.flotilla.etcd.wire.WatchMessages.WatchCreateRequest;
import io.flotilla.etcd.wire.WatchMessages.WatchRequest;
import io.flotilla.etcd.wire.WatchMessages.WatchResponse;
import io.flotilla.simulation.scenario.RoundTrips;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Counts the round trips of etcd's calls, at a follower and at the leader. Lists and histories have several pages. */
final class RoundTripScenario {
  private static final int KEYS = 128;
  private static final int VALUE_BYTES = 10_000;
  private static final int DRAIN_PERIOD_MILLIS = 10_000;
  /** Longer than a drain, and than a burst. */
  private static final int DRAIN_MARGIN_MILLIS = 300;
  private static final KeySpan LISTED = KeySpan.ofPrefix(Kv.bytes("list/"));
  private static final KeySpan ONE = KeySpan.only(Kv.bytes("one"));

  private final World world;
  private final EtcdStory story;
  private final RoundTrips trips;
  private int lastValue;
  private CompletableFuture<Void> nextEvent = new CompletableFuture<>();

  RoundTripScenario(World world) {
    this.world = world;
    story = new EtcdStory(world, new PageLimits(PageLimits.USUAL.pageBytes(), KEYS / 4), EtcdStory.IN_MEMORY, 64 << 20);
    trips = new RoundTrips(world);
  }

  void play() {
    story.await(putBurst(story.leader())); // The leader sends little at first, until it has measured its links.
    countWrites(story.follower());
    countWrites(story.leader());
    long firstRevision = story.model.revision() + 1;
    story.await(together(KEYS, number -> succeeding(story.kv.put(story.leader(), "list/" + number, 0, VALUE_BYTES))));
    countReads(story.follower(), firstRevision);
    countReads(story.leader(), firstRevision);
    countWriteDuringBackup();
  }

  private void countWrites(Node node) {
    trips.expect(named("a put", node), 1, () -> put(node, 0));
    trips.expect(named("a put with its previous value", node), 1, () -> succeeding(story.kv.put(node, "one", 0, 0)));
    trips.expect(named("a put with 8 gets", node), 1, () -> putWithGets(node));

    SimulatedCall<WatchResponse> watch = watch(node, ONE, 0, _ -> nextEvent.complete(null));
    story.advance(500);
    trips.expect(named("a put with its event", node), 1, () -> {
      nextEvent = new CompletableFuture<>();
      return CompletableFuture.allOf(nextEvent, put(node, 0));
    });
    watch.cancel();

    String burst = named("a burst of 64 large puts", node);
    skipDrain(node);
    long counted = trips.count(burst, () -> putBurst(node));
    require(counted == 2, RoundTrips.LAW, "%s takes %d round trips instead of 2", burst, counted);
  }

  /** At each multiple of 10 s, a port drains its queues with the smallest write window. A burst takes more round trips then. */
  private void skipDrain(Node node) {
    long untilDrainMillis = Math.floorMod(-node.clock().millis(), DRAIN_PERIOD_MILLIS);
    if (untilDrainMillis < DRAIN_MARGIN_MILLIS || untilDrainMillis > DRAIN_PERIOD_MILLIS - DRAIN_MARGIN_MILLIS) {
      story.advance(2 * DRAIN_MARGIN_MILLIS);
    }
  }

  private void countReads(Node node, long firstRevision) {
    trips.expect(named("a get", node), 1, () -> range(node, ONE, 0));
    trips.expect(named("a list with a limit", node), 1, () -> range(node, LISTED, KEYS / 2));
    trips.expect(named("a whole list", node), 1, () -> range(node, LISTED, 0));
    trips.expect(named("a watch of the history", node), 0, () -> watchHistory(node, firstRevision));

    long bytesBefore = world.network().bytes();
    story.await(range(node, LISTED, 0));
    long bytes = world.network().bytes() - bytesBefore;
    require(bytes < KEYS * VALUE_BYTES / 100, RoundTrips.LAW, "%s sends %d bytes between the nodes", named("a list", node), bytes);
  }

  /** If a backup read its pages under the leader's lease, the leader would make no offers meanwhile. */
  private void countWriteDuringBackup() {
    EtcdBackup backup = story.await(EtcdBackup.begin(story.group(story.leader()), 1, world::nowNanos)).orElseThrow();
    story.await(backup.nextPage());
    trips.expect("a put at a follower during a backup", 1, () -> put(story.follower(), 0));
    story.await(backup.end());
  }

  private String named(String operation, Node node) {
    return operation + (node.equals(story.leader()) ? " at the leader" : " at a follower");
  }

  // Calls

  private CompletableFuture<?> range(Node node, KeySpan keys, int limit) {
    return succeeding(story.kv.range(node, KvClient.rangeOf(keys, 0, limit, false)));
  }

  private PutRequest nextPut(int paddingBytes) {
    return new PutRequest(ONE.start(), Kv.bytes("p" + ++lastValue + ".".repeat(paddingBytes)), 0, false, false, false);
  }

  private CompletableFuture<?> put(Node node, int paddingBytes) {
    return succeeding(story.call(node, Method.PUT, nextPut(paddingBytes), PutResponse.class));
  }

  private CompletableFuture<?> putBurst(Node node) {
    return together(64, _ -> put(node, 100_000));
  }

  private CompletableFuture<?> putWithGets(Node node) {
    List<RequestOp> operations = new ArrayList<>(Collections.nCopies(8, RequestOp.of(KvClient.rangeOf(ONE, 0, 0, false))));
    operations.addFirst(RequestOp.of(nextPut(0)));
    return succeeding(story.call(node, Method.TXN, new TxnRequest(List.of(), operations, List.of()), TxnResponse.class));
  }

  private CompletableFuture<?> watchHistory(Node node, long firstRevision) {
    CompletableFuture<Void> caughtUp = new CompletableFuture<>();
    SimulatedCall<WatchResponse> watch = watch(node, LISTED, firstRevision, event -> {
      if (event.kv().orElseThrow().modRevision() == story.model.revision()) {
        caughtUp.complete(null);
      }
    });
    return caughtUp.thenRun(watch::cancel);
  }

  private SimulatedCall<WatchResponse> watch(Node node, KeySpan keys, long startRevision, Consumer<Event> onEvent) {
    SimulatedCall<WatchResponse> call =
        story.open(node, Method.WATCH, Metadata.NONE, WatchResponse.class, response -> response.events().forEach(onEvent));
    WatchCreateRequest creation = new WatchCreateRequest(keys.start(), keys.end(), startRevision, false, List.of(), true, 0, false);
    call.send(new WatchRequest(Optional.of(creation), Optional.empty(), Optional.empty()));
    return call;
  }

  private CompletableFuture<?> succeeding(CompletableFuture<? extends EtcdStory.Answer<?>> call) {
    return call.thenAccept(answer -> world.check(answer.error().isEmpty(), EtcdStory.PROGRESS, "a call fails with %s", answer.error()));
  }

  private static CompletableFuture<?> together(int count, IntFunction<CompletableFuture<?>> call) {
    return CompletableFuture.allOf(IntStream.range(0, count).mapToObj(call).toArray(CompletableFuture<?>[]::new));
  }
}
