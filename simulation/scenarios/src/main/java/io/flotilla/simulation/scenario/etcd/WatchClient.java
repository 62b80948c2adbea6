package io.flotilla.simulation.scenario.etcd;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.cluster.client.ClientTime;
import io.flotilla.etcd.gateway.Metadata;
import io.flotilla.etcd.store.KeySpan;
import io.flotilla.etcd.wire.Empty;
import io.flotilla.etcd.wire.EtcdError;
import io.flotilla.etcd.wire.Method;
import io.flotilla.etcd.wire.WatchMessages;
import io.flotilla.etcd.wire.WatchMessages.Event;
import io.flotilla.etcd.wire.WatchMessages.WatchCancelRequest;
import io.flotilla.etcd.wire.WatchMessages.WatchCreateRequest;
import io.flotilla.etcd.wire.WatchMessages.WatchRequest;
import io.flotilla.etcd.wire.WatchMessages.WatchResponse;
import io.flotilla.simulation.scenario.etcd.ModelStore.Logged;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * One stream of watchers. Like the Go client, it resumes at the next node after an error. It compares each response
 * with the model.
 */
final class WatchClient {
  static final String EXACT_EVENTS = "Exact events";
  static final String TRUE_PROGRESS = "True progress";
  private static final int MAX_PROGRESS_REQUESTS = 100;

  /** One watcher, across all its streams. */
  static final class Watched {
    private final KeySpan keys;
    private final boolean takesFragments;
    private final List<Event> fragments = new ArrayList<>();
    /** The first revision that the client may lack. 0 until a watch "from now" is created. */
    private long nextRevision;
    private long sentRevision;
    private long sentNanos;
    private boolean wasSentWithoutLeader;
    private boolean isCompacted;

    private Watched(KeySpan keys, long startRevision, boolean takesFragments) {
      this.keys = keys;
      this.nextRevision = startRevision;
      this.takesFragments = takesFragments;
    }

    boolean isCompacted() {
      return isCompacted;
    }
  }

  private final EtcdStory story;
  private final World world;
  private final ModelStore model;
  private final Metadata metadata;
  private final List<Watched> all = new ArrayList<>();
  private final Deque<Watched> uncreated = new ArrayDeque<>();
  private final Map<Long, Watched> byId = new TreeMap<>();
  /** Like the Go client, it cancels a compacted watcher. These still await the answer. */
  private final Set<Long> compactedIds = new TreeSet<>();
  private final List<EtcdError> errors = new ArrayList<>();
  private Node node;
  private SimulatedCall<WatchResponse> call;
  private long progressRevision;
  private boolean isClosed;

  WatchClient(EtcdStory story, Node node, boolean requiresLeader) {
    this.story = story;
    this.world = story.world;
    this.model = story.model;
    metadata = new Metadata("", Optional.empty(), Optional.empty(), requiresLeader, Optional.empty());
    connect(node);
  }

  private void connect(Node next) {
    node = next;
    uncreated.clear();
    byId.clear();
    compactedIds.clear();
    call = story.open(node, Method.WATCH, metadata, WatchResponse.class, this::onResponse);
    all.forEach(this::create);
    var _ = call.ended().thenAccept(error -> {
      if (!isClosed) {
        errors.add(error.orElseThrow());
        reconnect(error.get());
      }
    });
  }

  /** A node without a leader refuses at once, so without a pause no time would pass. */
  private void reconnect(EtcdError error) {
    Node next = story.nodes().get((story.nodes().indexOf(node) + 1) % story.nodes().size());
    if (error.equals(EtcdError.NO_LEADER)) {
      world.after(ClientTime.RETRY_PAUSE, () -> connectUnlessClosed(next));
    } else {
      connect(next);
    }
  }

  private void connectUnlessClosed(Node next) {
    if (!isClosed) {
      connect(next);
    }
  }

  // Requests

  /** 0 stands for "from now". */
  Watched watch(KeySpan keys, long startRevision, boolean takesFragments) {
    Watched watched = new Watched(keys, startRevision, takesFragments);
    all.add(watched);
    create(watched);
    return watched;
  }

  private void create(Watched watched) {
    watched.fragments.clear();
    watched.sentRevision = model.revision();
    watched.sentNanos = world.nowNanos();
    watched.wasSentWithoutLeader = story.gateway(node).hasLostLeader();
    uncreated.add(watched);
    call.send(new WatchRequest(Optional.of(new WatchCreateRequest(watched.keys.start(),
        KvClient.rangeEndOf(watched.keys), watched.nextRevision,
        true, List.of(), true, 0, watched.takesFragments)), Optional.empty(), Optional.empty()));
  }

  void cancelOldest() {
    byId.entrySet().stream().filter(entry -> all.contains(entry.getValue())).findFirst().ifPresent(oldest -> {
      all.remove(oldest.getValue());
      cancel(oldest.getKey());
    });
  }

  private void cancel(long id) {
    call.send(new WatchRequest(Optional.empty(), Optional.of(new WatchCancelRequest(id)), Optional.empty()));
  }

  void requestProgress() {
    call.send(new WatchRequest(Optional.empty(), Optional.empty(), Optional.of(new Empty())));
  }

  SimulatedCall<WatchResponse> call() {
    return call;
  }

  void close() {
    isClosed = true;
    call.cancel();
  }

  // Responses

  private void onResponse(WatchResponse response) {
    long revision = KvClient.revisionOf(response.header());
    Optional<Watched> ofId = Optional.ofNullable(byId.get(response.watchId()));
    boolean isInterleaved = byId.values().stream()
        .anyMatch(other -> !other.fragments.isEmpty() && !ofId.equals(Optional.of(other)));
    world.check(!isInterleaved, EXACT_EVENTS, "a response comes between the fragments of another watcher");
    if (response.created()) {
      onCreated(response.watchId(), uncreated.remove(), revision);
    } else if (response.watchId() == WatchMessages.NO_WATCHER) {
      progressRevision = revision;
      byId.values().forEach(watched -> onProgress(watched, revision));
    } else if (response.canceled() && compactedIds.contains(response.watchId())) {
      compactedIds.remove(response.watchId());
    } else if (ofId.isEmpty()) {
      world.check(false, EXACT_EVENTS, "a response is for the watcher %d, which does not exist", response.watchId());
    } else if (response.canceled()) {
      onEnded(response.watchId(), response.compactRevision());
    } else if (response.events().isEmpty()) {
      onProgress(ofId.get(), revision);
    } else {
      onEvents(ofId.get(), response);
    }
  }

  private void onCreated(long id, Watched watched, long revision) {
    boolean mayBeStale = watched.wasSentWithoutLeader || story.hasLackedLeader(node, watched.sentNanos);
    boolean namesKnownRevision = watched.nextRevision > 0 && watched.nextRevision <= revision;
    world.check(revision >= watched.sentRevision || mayBeStale || namesKnownRevision, KvClient.LINEARIZABILITY,
        "a watch after revision %d is created at %d", watched.sentRevision, revision);
    byId.put(id, watched);
    watched.nextRevision = watched.nextRevision == 0 ? revision + 1 : watched.nextRevision;
  }

  private void onEnded(long id, long compactRevision) {
    Watched watched = byId.remove(id);
    watched.isCompacted = all.remove(watched);
    boolean isTrue = compactRevision > watched.nextRevision && compactRevision <= Math.max(1, model.floor());
    world.check(!watched.isCompacted || isTrue, KvClient.TRUE_ERRORS, "a watcher at %d ends as compacted to %d",
        watched.nextRevision, compactRevision);
    if (compactRevision != 0) {
      compactedIds.add(id);
      cancel(id);
    }
  }

  private void onProgress(Watched watched, long revision) {
    List<Logged> missing = model.changes(watched.keys, watched.nextRevision, revision);
    world.check(missing.isEmpty() && revision >= watched.nextRevision - 1 && revision <= model.revision(), TRUE_PROGRESS,
        "a watcher at %d is told of progress to %d, and lacks %s", watched.nextRevision, revision, missing);
    watched.nextRevision = revision + 1;
  }

  /** The events must be all changes up to the end of the last one's revision. */
  private void onEvents(Watched watched, WatchResponse response) {
    world.check(watched.takesFragments || !response.fragment(), EXACT_EVENTS,
        "a watcher gets fragments that it has not asked for");
    watched.fragments.addAll(response.events());
    if (response.fragment()) {
      return;
    }
    List<Logged> received = watched.fragments.stream()
        .map(event -> new Logged(Kv.of(event.kv().orElseThrow()), event.prevKv().map(Kv::of))).toList();
    long revision = received.getLast().kv().modRevision();
    List<Logged> expected = model.changes(watched.keys, watched.nextRevision, revision);
    world.check(received.equals(expected), EXACT_EVENTS, "a watcher at %d gets %s instead of %s", watched.nextRevision,
        received, expected);
    watched.fragments.clear();
    watched.nextRevision = revision + 1;
  }

  // What scenarios expect

  boolean hasAllEvents() {
    return uncreated.isEmpty() && compactedIds.isEmpty()
        && all.stream().allMatch(watched -> model.changes(watched.keys, watched.nextRevision, Long.MAX_VALUE).isEmpty());
  }

  void expectAllEvents() {
    story.expect(this::hasAllEvents, "a watcher lacks events, or an answer");
  }

  /** Like Kubernetes, asks until the answer has the current revision. Each request must get an answer. */
  void expectProgress() {
    long wanted = model.revision();
    for (int requests = 1; askForProgress() < wanted; requests++) {
      require(requests < MAX_PROGRESS_REQUESTS, EtcdStory.PROGRESS, "progress stays below revision %d", wanted);
      story.advance(100);
    }
  }

  /** The first answer must have at least this revision, which the stream's node has already reported. */
  void expectProgressAtOnce(long reportedRevision) {
    long revision = askForProgress();
    require(revision >= reportedRevision, TRUE_PROGRESS, "a node reports revision %d, and then progress only to %d",
        reportedRevision, revision);
  }

  private long askForProgress() {
    progressRevision = 0;
    requestProgress();
    story.expect(() -> progressRevision > 0, "a request for progress gets no answer");
    return progressRevision;
  }

  /** That of the latest answer to a request. */
  long progressRevision() {
    return progressRevision;
  }

  /** Why its streams have ended. */
  List<EtcdError> errors() {
    return errors;
  }
}
