package io.flotilla.etcd.gateway;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.etcd.store.EtcdQuery.AtRevision;
import io.flotilla.etcd.store.EtcdQuery.EncodedScan;
import io.flotilla.etcd.store.EtcdQuery.Filter;
import io.flotilla.etcd.store.EtcdQuery.Scan;
import io.flotilla.etcd.store.EtcdReply.Encoded;
import io.flotilla.etcd.store.KeySpan;
import io.flotilla.etcd.store.Position;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * One range in the order of its keys. gRPC puts the length of a message first. So a first pass over the index finds the
 * count and the size, and a second one reads the values at the client's pace. A range that fits into one page needs
 * only one query.
 */
final class StreamedRange {
  /** A transaction with many ranges keeps their first pages only up to this size. */
  private static final long KEPT_BYTES = 256 * 1024;

  private final Pages pages;
  private final Call call;
  private final KnownCounts counts;
  private final int field;
  private final boolean maybeStale;
  private final Optional<KnownCounts.Count> known;
  private final Scan scan;

  private long keys;
  private long matching;
  private long taken;
  /** The keys after those that are taken. */
  private KeySpan untaken;
  /** The keys of the second pass, with the number and the size of its entries. */
  private KeySpan unsent;
  private long unsentEntries;
  private long unsentBytes;

  StreamedRange(Pages pages, Call call, KnownCounts counts, Scan asked, int field, boolean maybeStale) {
    this.pages = pages;
    this.call = call;
    this.counts = counts;
    this.field = field;
    this.maybeStale = maybeStale;
    boolean isPage = asked.limit() < Long.MAX_VALUE && asked.filter().equals(Filter.NONE);
    known = isPage && asked.moment() instanceof AtRevision(long revision) && revision > 0
        ? counts.findAround(Position.after(revision), asked.keys()) : Optional.empty();
    scan = asked.countingAll(known.isEmpty());
    untaken = scan.keys();
    unsent = scan.keys();
  }

  CompletionStage<Listing> list() {
    return read(scan).thenCompose(first -> {
      boolean isKept = call.heldBytes() < KEPT_BYTES;
      Body kept = isKept ? Body.of(first.bytes()) : Body.EMPTY;
      call.hold(kept.readyBytes());
      long revision = first.revision();
      Position at = first.at();
      return survey(first, isKept).thenCompose(_ -> count(at)).thenApply(count -> listingOf(revision, at, count, kept));
    });
  }

  private CompletionStage<Void> survey(Encoded page, boolean isKept) {
    keys += page.keys();
    matching += page.matching();
    taken += page.entries();
    untaken = page.lastKey().map(untaken::after).orElse(untaken);
    if (isKept) {
      unsent = untaken;
    } else {
      unsentEntries += page.entries();
      unsentBytes += page.sizeBytes();
    }
    if (page.next().isEmpty() || (taken == scan.limit() && known.isPresent())) {
      return completedFuture(null);
    }
    Scan rest = scan.continuedIn(scan.keys().from(page.next().get()), page.at()).withLimit(scan.limit() - taken);
    return pages.encoded(call, new EncodedScan(rest, field, true), maybeStale).thenCompose(next -> survey(next, false));
  }

  private CompletionStage<Long> count(Position at) {
    if (known.isEmpty()) {
      return completedFuture(keys);
    }
    KeySpan between = new KeySpan(known.get().keys().start(), scan.keys().start());
    return between.isEmpty() ? completedFuture(known.get().number())
        : new StreamedRange(pages, call, counts, scan.continuedIn(between, at).withLimit(0), field, maybeStale).list()
            .thenApply(passed -> known.get().number() - passed.count());
  }

  private Listing listingOf(long revision, Position at, long count, Body kept) {
    boolean hasMore = scan.limit() > 0 && (known.isPresent() ? count : matching) > taken;
    if (hasMore && scan.filter().equals(Filter.NONE)) {
      counts.remember(at, untaken, count - taken);
    }
    return new Listing(revision, count, hasMore, kept.plus(Body.later(unsentBytes, () -> nextPage(at))));
  }

  private CompletionStage<byte[]> nextPage(Position at) {
    if (unsentEntries == 0) {
      throw new IllegalStateException("the pages of a range are smaller than their index has said");
    }
    return read(scan.continuedIn(unsent, at).withLimit(unsentEntries).countingAll(false)).thenApply(page -> {
      unsentEntries = page.next().isEmpty() ? 0 : unsentEntries - page.entries();
      unsent = page.next().map(unsent::from).orElse(unsent);
      return page.bytes();
    });
  }

  private CompletionStage<Encoded> read(Scan page) {
    return pages.encoded(call, new EncodedScan(page, field, false), maybeStale);
  }
}
