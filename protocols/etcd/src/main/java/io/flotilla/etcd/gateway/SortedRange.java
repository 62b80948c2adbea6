package io.flotilla.etcd.gateway;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.etcd.store.Entry;
import io.flotilla.etcd.store.EtcdQuery.Scan;
import io.flotilla.etcd.store.EtcdReply.Scanned;
import io.flotilla.etcd.store.Position;
import io.flotilla.etcd.wire.Code;
import io.flotilla.etcd.wire.EtcdError;
import io.flotilla.traffic.Refusal;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;

/**
 * Collects the first entries of a range in another order than that of its keys. It keeps no more entries than the
 * limit.
 */
final class SortedRange {
  private final GatewayContext context;
  private final Call call;
  private final long limit;
  private final boolean maybeStale;
  /** Sorted as they arrive, because one sort of a large range would hold the thread. */
  private final NavigableSet<Entry> entries;
  private long heldBytes;
  private long keys;
  private long matching;

  SortedRange(GatewayContext context, Call call, Comparator<Entry> order, long limit, boolean maybeStale) {
    this.context = context;
    this.call = call;
    this.limit = limit;
    this.maybeStale = maybeStale;
    entries = new TreeSet<>(order.thenComparing(Entry::key, Arrays::compareUnsigned));
  }

  /** Returns the whole range as one page. Equal entries stay in the order of their keys. */
  CompletionStage<Scanned> collect(Scan scan) {
    return context.pages.scan(call, scan, maybeStale).thenCompose(first -> {
      long revision = first.revision();
      Position at = first.at();
      return add(scan, first).thenApply(_ -> new Scanned(revision, at, List.copyOf(entries), keys, matching, Optional.empty()));
    }).whenComplete((_, _) -> call.release(heldBytes));
  }

  private CompletionStage<Void> add(Scan scan, Scanned page) {
    keys += page.keys();
    matching += page.matching();
    entries.addAll(page.entries());
    long addedBytes = sizeOf(page.entries());
    while (entries.size() > limit) {
      addedBytes -= entries.removeLast().heldBytes();
    }
    heldBytes += addedBytes;
    call.hold(addedBytes);
    throwUnlessWithinMemory(context, call);
    return page.next().isEmpty() ? completedFuture(null) : context.pages
        .scan(call, scan.continuedIn(scan.keys().from(page.next().get()), page.at()), maybeStale)
        .thenCompose(next -> add(scan, next));
  }

  static void throwUnlessWithinMemory(GatewayContext context, Call call) {
    long maxBytes = context.settings.maxAnswerBytes() / 2;
    if (call.heldBytes() > maxBytes) {
      throw EtcdError.refusal(Code.RESOURCE_EXHAUSTED, Refusal.Kind.LIMIT,
          "sorted ranges may have at most %d bytes; set a limit, or ask for the order of the keys".formatted(maxBytes))
          .exception();
    }
  }

  static long sizeOf(List<Entry> some) {
    long bytes = 0;
    for (Entry entry : some) {
      bytes += entry.heldBytes();
    }
    return bytes;
  }
}
