package io.flotilla.etcd.gateway;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.etcd.store.Entry;
import io.flotilla.etcd.store.EtcdQuery.Scan;
import io.flotilla.etcd.store.EtcdReply.Scanned;
import io.flotilla.etcd.store.KeySpan;
import io.flotilla.etcd.store.KeyValues;
import io.flotilla.etcd.store.Position;
import io.flotilla.etcd.wire.KvMessages.RangeResponse;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * One range in the descending order of its keys. The store scans only upwards. So a first pass over the index divides the
 * range into slices, and a second one reads them from the last to the first, at the client's pace.
 */
final class DescendingRange {
  private static final Comparator<Entry> DESCENDING = Comparator.<Entry, byte[]>comparing(Entry::key, Arrays::compareUnsigned).reversed();
  private static final int SLICES_IN_THE_MEMORY = 8;

  /** The last {@code entries} of these keys belong to the answer, and take {@code answerBytes} in it. */
  private record Slice(KeySpan keys, long entries, long answerBytes) {}

  private final GatewayContext context;
  private final Call call;
  private final Scan scan;
  private final long limit;
  private final boolean maybeStale;
  private final long maxSliceBytes;
  /** In ascending order. Those that the limit excludes are dropped. */
  private final Deque<Slice> slices = new ArrayDeque<>();
  private long entriesOfSlices;
  private long keys;
  private long matching;
  private boolean isSending;

  DescendingRange(GatewayContext context, Call call, Scan scan, long limit, boolean maybeStale) {
    this.context = context;
    this.call = call;
    this.scan = scan;
    this.limit = limit;
    this.maybeStale = maybeStale;
    maxSliceBytes = Math.min(Pacer.PIECE_BYTES, context.settings.maxAnswerBytes() / SLICES_IN_THE_MEMORY);
  }

  CompletionStage<Listing> list() {
    return context.pages.survey(call, scan.withValues(false), maybeStale).thenCompose(first -> {
      long revision = first.revision();
      Position at = first.at();
      return survey(first).thenCompose(_ -> cutAtLimit(at)).thenApply(_ -> {
        long answerBytes = slices.stream().mapToLong(Slice::answerBytes).sum();
        return new Listing(revision, keys, matching > limit, Body.later(answerBytes, () -> nextSlice(at)));
      });
    });
  }

  private CompletionStage<Void> survey(Scanned page) {
    keys += page.keys();
    matching += page.matching();
    divide(page.entries());
    while (!slices.isEmpty() && entriesOfSlices - slices.getFirst().entries() >= limit) {
      forget(slices.removeFirst());
    }
    if (page.next().isEmpty()) {
      return completedFuture(null);
    }
    Scan rest = scan.continuedIn(scan.keys().from(page.next().get()), page.at()).withValues(false);
    return context.pages.survey(call, rest, maybeStale).thenCompose(this::survey);
  }

  private void divide(List<Entry> entries) {
    int first = 0;
    long bytes = 0;
    for (int i = 0; i < entries.size(); i++) {
      Entry entry = entries.get(i);
      bytes += entry.heldBytes() + (scan.withValues() ? entry.version().valueBytes() : 0);
      if (bytes >= maxSliceBytes || i == entries.size() - 1) {
        KeySpan span = new KeySpan(entries.get(first).key(), KeySpan.successorOf(entry.key()));
        slices.addLast(sliceOf(span, entries.subList(first, i + 1)));
        first = i + 1;
        bytes = 0;
      }
    }
  }

  private Slice sliceOf(KeySpan span, List<Entry> entries) {
    long answerBytes = KeyValues.sizeOf(RangeResponse.KVS, entries, scan.withValues());
    entriesOfSlices += entries.size();
    call.hold(span.sizeBytes());
    SortedRange.throwUnlessWithinMemory(context, call);
    return new Slice(span, entries.size(), answerBytes);
  }

  private void forget(Slice slice) {
    entriesOfSlices -= slice.entries();
    call.release(slice.keys().sizeBytes());
  }

  private CompletionStage<Void> cutAtLimit(Position at) {
    if (entriesOfSlices <= limit) {
      return completedFuture(null);
    }
    Slice lowest = slices.removeFirst();
    forget(lowest);
    return read(scan.continuedIn(lowest.keys(), at).withValues(false), limit - entriesOfSlices)
        .thenAccept(entries -> slices.addFirst(sliceOf(lowest.keys(), entries)));
  }

  private CompletionStage<byte[]> nextSlice(Position at) {
    if (!isSending) {
      isSending = true;
      slices.forEach(waiting -> call.hold(waiting.keys().sizeBytes())); // The start of the answer has released all that the call held.
    }
    Slice slice = slices.removeLast();
    forget(slice);
    return read(scan.continuedIn(slice.keys(), at), slice.entries()).thenApply(entries -> KeyValues.encode(RangeResponse.KVS, entries));
  }

  private CompletionStage<List<Entry>> read(Scan ofSlice, long entries) {
    return new SortedRange(context, call, DESCENDING, entries, maybeStale).collect(ofSlice).thenApply(Scanned::entries);
  }
}
