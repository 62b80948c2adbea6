package io.flotilla.etcd.gateway;

import io.flotilla.etcd.store.Entry;
import io.flotilla.etcd.store.EtcdQuery.AtPosition;
import io.flotilla.etcd.store.EtcdQuery.Filter;
import io.flotilla.etcd.store.EtcdQuery.Moment;
import io.flotilla.etcd.store.EtcdQuery.Scan;
import io.flotilla.etcd.store.EtcdReply.Scanned;
import io.flotilla.etcd.store.KeySpan;
import io.flotilla.etcd.store.KeyValues;
import io.flotilla.etcd.store.Position;
import io.flotilla.etcd.wire.KvMessages.RangeRequest;
import io.flotilla.etcd.wire.KvMessages.RangeResponse;
import io.flotilla.etcd.wire.KvMessages.SortOrder;
import io.flotilla.etcd.wire.KvMessages.SortTarget;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** Reads ranges. One that is ordered by its keys is streamed, and any other is collected first. */
final class Listings {
  private final GatewayContext context;
  private final KnownCounts counts = new KnownCounts();

  Listings(GatewayContext context) {
    this.context = context;
  }

  CompletionStage<Listing> range(Call call, RangeRequest request, Moment moment) {
    long limit = request.countOnly() ? 0 : request.limit() > 0 ? request.limit() : Long.MAX_VALUE;
    Scan scan = Scan.of(KeySpan.of(request.key(), request.rangeEnd()), moment).withValues(!request.keysOnly())
        .withFilter(new Filter(request.minModRevision(), request.maxModRevision(), request.minCreateRevision(),
            request.maxCreateRevision()));
    boolean isInKeyOrder = request.sortTarget() == SortTarget.KEY && request.sortOrder() != SortOrder.DESCEND;
    if (isInKeyOrder || request.countOnly()) {
      return new StreamedRange(context.pages, call, counts, scan.withLimit(limit), RangeResponse.KVS,
          request.serializable()).list();
    }
    if (request.sortTarget() == SortTarget.KEY) {
      return new DescendingRange(context, call, scan, limit, request.serializable()).list();
    }
    Scan all = scan.withValues(scan.withValues() || request.sortTarget() == SortTarget.VALUE);
    return new SortedRange(context, call, orderOf(request), limit, request.serializable()).collect(all)
        .thenCompose(sorted -> encode(call, sorted, request.keysOnly()));
  }

  private CompletionStage<Listing> encode(Call call, Scanned sorted, boolean keysOnly) {
    List<Body> pieces = new ArrayList<>();
    call.hold(SortedRange.sizeOf(sorted.entries()));
    return context.pacer.inPieces(sorted.entries(), Entry::heldBytes, piece -> {
      call.requireOpen();
      List<Entry> entries = keysOnly ? piece.stream().map(Entry::withoutValue).toList() : piece;
      pieces.add(Body.of(KeyValues.encode(RangeResponse.KVS, entries)));
      call.hold(pieces.getLast().readyBytes() - SortedRange.sizeOf(piece));
    }).thenApply(_ -> new Listing(sorted.revision(), sorted.keys(), sorted.matching() > sorted.entries().size(),
        pieces.stream().reduce(Body.EMPTY, Body::plus)));
  }

  /** All keys of the span with their values, as the values of this field. */
  CompletionStage<Body> all(Call call, KeySpan keys, Position at, int field) {
    return new StreamedRange(context.pages, call, counts, Scan.of(keys, new AtPosition(at)), field, false).list()
        .thenApply(Listing::keys);
  }

  /** The first entries in this order. */
  CompletionStage<Scanned> first(Call call, Scan scan, Comparator<Entry> order, int limit) {
    return new SortedRange(context, call, order, limit, false).collect(scan);
  }

  /** A target without an order means ascending. */
  private static Comparator<Entry> orderOf(RangeRequest request) {
    Comparator<Entry> ascending = switch (request.sortTarget()) {
      case KEY, UNKNOWN -> Comparator.comparing(Entry::key, Arrays::compareUnsigned);
      case VERSION -> Comparator.comparingLong(entry -> entry.version().number());
      case CREATE -> Comparator.comparingLong(entry -> entry.version().createRevision());
      case MOD -> Comparator.comparingLong(Entry::modRevision);
      case VALUE -> Comparator.comparing(Entry::value, Arrays::compareUnsigned);
    };
    return request.sortOrder() == SortOrder.DESCEND ? ascending.reversed() : ascending;
  }
}
