package io.flotilla.kv;

import io.flotilla.cluster.register.RegisterClient;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * A client of the key-value store, inside a node ({@code client.RoutedClient}) or in another JVM. It finds the leaders, retries requests if that is
 * safe, and reports whether a write was certainly not applied or its outcome is unknown. Thread-safe. Results complete exceptionally only on bugs or
 * after {@link #close}.
 */
public interface KvClient extends AutoCloseable {
  /** Executes one request. Writes use the client's own session, so each is applied at most once. */
  CompletionStage<KvReply> execute(KvRequest request);

  /**
   * Executes a write in the caller's own session. A retry with the same stamp returns the first reply, and another write with it gets
   * {@link KvReply.Conflict}. A session may have only one write in progress at a time, because a new sequence number confirms that the replies
   * to all earlier writes have arrived.
   */
  CompletionStage<KvReply> execute(KvRequest.Write write, SessionStamp stamp);

  /**
   * Like {@link #execute(KvRequest)}, and also for a {@link KvRequest.WithOwnReply}, which that method refuses. A client
   * that wraps another one should pass this call on.
   */
  default CompletionStage<KvAnswer> ask(KvRequest request) {
    return execute(request).thenApply(KvAnswer.class::cast);
  }

  /** The same in the caller's own session, see {@link #execute(KvRequest.Write, SessionStamp)}. */
  default CompletionStage<KvAnswer> ask(KvRequest.Write write, SessionStamp stamp) {
    return execute(write, stamp).thenApply(KvAnswer.class::cast);
  }

  /** Executes a batch with the priority of an earlier request. */
  default CompletionStage<KvReply> execute(KvRequest.Batch batch, Claim claim) {
    return execute(batch);
  }

  /**
   * Only for a node's ports. Stores a refusal as the reply to a write with this first key, unless the session has a reply
   * already. The result is the session's reply. A client that wraps another one should pass this call on.
   */
  default CompletionStage<KvAnswer> refuse(Key firstKey, SessionStamp stamp, KvReply refusal) {
    return CompletableFuture.completedFuture(refusal);
  }

  /** Only for {@code transact}. A client that wraps another one should pass this call on. */
  default Contender newContender() {
    return Contender.withoutPriority(this);
  }

  /** Only for {@code Registers.of}. A client that wraps another one should pass this call on. */
  default Optional<RegisterClient> registerProposer() {
    return Optional.empty();
  }

  default CompletionStage<KvReply> get(String key) {
    return execute(new KvRequest.Get(Key.of(key), KvRequest.Consistency.LINEARIZABLE));
  }

  default CompletionStage<KvReply> put(String key, byte[] value) {
    return execute(new KvRequest.Put(Key.of(key), value, KvRequest.Condition.ALWAYS));
  }

  default CompletionStage<KvReply> append(String key, byte[] suffix) {
    return execute(new KvRequest.Append(Key.of(key), suffix, KvRequest.Condition.ALWAYS));
  }

  /** Adds to the number in a key. For bounds and for the replies, see {@link KvRequest.Add}. */
  default CompletionStage<KvReply> add(String key, long by) {
    return execute(new KvRequest.Add(Key.of(key), by));
  }

  default CompletionStage<KvReply> delete(String key) {
    return execute(new KvRequest.Delete(Key.of(key), KvRequest.Condition.ALWAYS));
  }

  /** Ends the requests in progress, with an unknown outcome or as unavailable, and releases the client's resources. Blocks until then. Idempotent. */
  @Override
  void close();
}
