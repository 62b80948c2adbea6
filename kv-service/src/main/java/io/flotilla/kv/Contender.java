package io.flotilla.kv;

import java.util.concurrent.CompletionStage;

/** Sends the requests of one transaction, and keeps its place in the queues of its keys from one run to the next. */
public interface Contender {
  /** Reads a key. The value is linearizable, unless the run {@link #isDoomed}. */
  CompletionStage<KvReply> get(Key key);

  /** Whether this run has read a key that another transaction is about to change. Its values may be outdated. */
  boolean isDoomed();

  /**
   * Ends a run.
   *
   * @param yields whether the run is given up if it has to wait. The reply is then {@link KvReply.Reason#LOCKED}, and
   *     comes when the next run should begin
   */
  CompletionStage<KvReply> commit(KvRequest.Batch batch, boolean yields);

  /** Leaves all queues. */
  void end();

  /** A contender that has no place in any queue. */
  static Contender withoutPriority(KvClient client) {
    return new Contender() {
      @Override
      public CompletionStage<KvReply> get(Key key) {
        return client.execute(new KvRequest.Get(key, KvRequest.Consistency.LINEARIZABLE));
      }

      @Override
      public boolean isDoomed() {
        return false;
      }

      @Override
      public CompletionStage<KvReply> commit(KvRequest.Batch batch, boolean yields) {
        return client.execute(batch);
      }

      @Override
      public void end() {}
    };
  }
}
