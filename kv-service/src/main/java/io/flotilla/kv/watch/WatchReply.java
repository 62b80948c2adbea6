package io.flotilla.kv.watch;

import io.flotilla.kv.KvReply;
import io.flotilla.kv.WatchId;
import java.util.List;

/** The outcome of a request to {@link Watches}. */
public sealed interface WatchReply {
  /**
   * The next events, possibly none. Watchers that wait at the same id get the same instance.
   *
   * @param next where to continue
   * @param committedNanos when the first event was committed, estimated by the local clock
   */
  record Page(List<WatchEvent> events, WatchId next, long committedNanos) implements WatchReply {
    public static Page empty(WatchId next) {
      return new Page(List.of(), next, 0);
    }
  }

  /** The reason is {@link KvReply.HistoryLost}. At the start of a watch, it can be any refusal of a read. */
  record Refused(KvReply reason) implements WatchReply {}
}
