package io.flotilla.kv.client;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.ClusterView;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.KvResult;
import io.flotilla.kv.WriteCommand;
import io.flotilla.kv.transaction.Share;
import io.flotilla.raft.PeerId;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Sends the batches on hot keys to one node, so that the batches of all nodes wait in one {@link LocalQueue}. Otherwise they would compete in
 * the groups, where each handover costs several log entries. It only saves work: after any failure, the batch goes on here. Thread-safe.
 */
final class HotKeyForwarder implements Forwarder {
  /** Forwarded batches meet no conflicts. So after this time, the next batch tries here again. */
  private static final Duration HOT_TIME = Duration.ofSeconds(5);
  private static final int MAX_HOT_KEYS = 1024;
  /** A node that has not answered for this long gets no batches, and loses those that wait for it. So a dead one delays few of them. */
  private static final Duration PATIENCE = Duration.ofSeconds(1);
  private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(5);
  private static final Duration PING_INTERVAL = Duration.ofMillis(250);
  private static final int MAX_COMMAND_BYTES = 8 << 10;

  private final NodeContext node;
  private final Duration answerLimit;
  /** When each key has met its latest conflict, the oldest first. Hash codes stand for the keys, because a mistake costs only a hop. */
  private final SequencedMap<Integer, Long> conflictNanos = new LinkedHashMap<>();
  private final Map<String, Long> heardNanos = new HashMap<>();
  private final Map<String, Long> pingedNanos = new HashMap<>();
  /** When each member has left a batch without a result. It may still answer pings, for example if it reaches no leader. */
  private final Map<String, Long> failedNanos = new HashMap<>();

  HotKeyForwarder(NodeContext node, Duration requestTimeout) {
    this.node = node;
    this.answerLimit = requestTimeout.dividedBy(2);
  }

  @Override
  public synchronized void onConflict(KvRequest.Batch batch) {
    batch.keys().forEach(key -> conflictNanos.putLast(key.hashCode(), node.time().nanos()));
    while (conflictNanos.size() > MAX_HOT_KEYS) {
      conflictNanos.pollFirstEntry();
    }
  }

  @Override
  public Optional<CompletionStage<Optional<KvResult>>> maybeForward(Attempts.Encoded encoded) {
    if (!(encoded.request() instanceof KvRequest.Batch batch) || !isHot(batch) || !isSmall(batch, encoded)) {
      return Optional.empty();
    }
    return coordinatorOf(batch).map(member -> forward(member, encoded.command().orElseThrow()));
  }

  private CompletionStage<Optional<KvResult>> forward(String member, WriteCommand command) {
    CompletableFuture<Optional<KvResult>> answer = ask(member, replyTo -> new ForwardProtocol.Coordinate(command, replyTo)).toCompletableFuture();
    // A long queue is no failure. Its batches would be even slower if they competed in the groups.
    var _ = node.time().after(PATIENCE).thenRun(() -> {
      if (!answer.isDone() && !isHeard(member)) {
        answer.complete(Optional.empty());
      }
    });
    return answer.thenApply(result -> {
      if (result.isEmpty()) {
        onFailed(member);
      }
      return result;
    });
  }

  private synchronized void onFailed(String member) {
    failedNanos.put(member, node.time().nanos());
  }

  private synchronized boolean isHot(KvRequest.Batch batch) {
    return !conflictNanos.isEmpty() && batch.keys().stream().anyMatch(key -> isWithin(HOT_TIME, conflictNanos.get(key.hashCode())));
  }

  /** Only writes have small replies. */
  private static boolean isSmall(KvRequest.Batch batch, Attempts.Encoded encoded) {
    return !batch.onlyReads() && batch.bothBranches().stream().allMatch(KvRequest.Write.class::isInstance)
        && encoded.payload().length <= MAX_COMMAND_BYTES;
  }

  /** The first member of the batch's first group that answers, so all nodes choose the same one. Empty if that is this node. */
  private Optional<String> coordinatorOf(KvRequest.Batch batch) {
    ClusterView view = node.directory().latest();
    Collection<String> groups = Share.groupsOf(batch, view.shards());
    if (groups.size() == 1) {
      return Optional.empty(); // One command needs no locks.
    }
    for (String member : view.members().getOrDefault(Collections.min(groups), Collections.emptySortedSet())) {
      if (member.equals(node.self().id())) {
        return Optional.empty();
      }
      if (!PeerId.isWitness(member) && answers(member)) {
        return Optional.of(member);
      }
    }
    return Optional.empty();
  }

  private synchronized boolean answers(String member) {
    if (!isWithin(PING_INTERVAL, heardNanos.get(member)) && !isWithin(PING_INTERVAL, pingedNanos.get(member))) {
      pingedNanos.put(member, node.time().nanos());
      var _ = ask(member, ForwardProtocol.Ping::new);
    }
    return isHeard(member) && !isWithin(PAUSE_AFTER_FAILURE, failedNanos.get(member));
  }

  private synchronized boolean isHeard(String member) {
    return isWithin(PATIENCE, heardNanos.get(member));
  }

  private CompletionStage<Optional<KvResult>> ask(String member, Function<ActorRef<ForwardProtocol.Outcome>, ForwardProtocol.Question> question) {
    Optional<String> address = node.directory().latest().addressOf(member);
    if (address.isEmpty()) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    return Asks.maybeAsk(node.system(), node.actors().service(address.get(), ForwardedBatches.NAME), question, answerLimit).thenApply(outcome -> {
      outcome.ifPresent(_ -> onHeard(member));
      return outcome.flatMap(ForwardProtocol.Outcome::result);
    });
  }

  private synchronized void onHeard(String member) {
    heardNanos.put(member, node.time().nanos());
  }

  /** {@code nanos} is null if the event has never happened. */
  private boolean isWithin(Duration time, Long nanos) {
    return nanos != null && node.time().nanos() - nanos < time.toNanos();
  }
}
