package io.flotilla.kv.store;

import io.flotilla.kv.Check;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.LeaseId;
import io.flotilla.kv.Lifetime;
import io.flotilla.kv.row.TableKeys;
import io.flotilla.raft.machine.layers.Span;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** What a request may change, and what else it depends on. Both lists are ordered by their starts. */
record Footprint(List<Span> written, List<Span> read) {
  static final Footprint NONE = new Footprint(List.of(), List.of());

  private static final long SPAN_BYTES = 56;

  static Footprint writing(Span span) {
    return new Footprint(List.of(span), List.of());
  }

  private static Footprint reading(Span span) {
    return new Footprint(List.of(), List.of(span));
  }

  static Footprint of(KvRequest request) {
    return switch (request) {
      case KvRequest.Read read when read.consistency() == KvRequest.Consistency.STALE -> NONE;
      case KvRequest.Get get -> reading(Span.only(get.key().utf8()));
      case KvRequest.Scan scan -> reading(Spans.of(scan));
      case KvRequest.ReverseScan reverse -> reading(Spans.of(reverse));
      case KvRequest.DeleteRange deletion -> writing(Spans.covering(deletion.range()));
      case KvRequest.DeleteRangeUpTo deletion -> of(deletion.page());
      case KvRequest.ReadRows rows -> of(rows.scan());
      case KvRequest.MutateRow row -> writing(Spans.ofPrefix(TableKeys.ofRow(row.table(), row.row())));
      case KvRequest.ListKeys list -> of(list.scan());
      case KvRequest.Put put when put.lifetime() instanceof Lifetime.Leased -> of(new KvRequest.Batch(List.of(put)));
      case KvRequest.KeyWrite write -> writing(Span.only(write.key().utf8()));
      case KvRequest.Batch batch -> of(batch, List.of());
      case KvRequest.ReadingBatch reading -> of(reading.batch(), List.of());
      case KvRequest.LeaseWrite write -> writing(Spans.ofLease(write.lease().number()));
      case KvRequest.KeepAlive(var leases) -> new Footprint(List.of(), spansOf(leases.stream()).sorted(Span.BY_START).toList());
      case KvRequest.Join(_, Lifetime.Leased(var lease), _, _, _) -> reading(Spans.ofLease(lease.number()));
      case KvRequest.GetPlace place -> reading(Spans.ofLease(place.lease().number()));
      case KvRequest.Grant _, KvRequest.Join _, KvRequest.GetLock _, KvRequest.ScanLocks _, KvRequest.GetRevision _ -> NONE;
    };
  }

  /** The footprint of both branches of a batch that also depends on these leases. */
  static Footprint of(KvRequest.Batch batch, Collection<LeaseId> leases) {
    List<Span> written = new ArrayList<>();
    List<Span> read = new ArrayList<>();
    batch.bothBranches().forEach(operation -> (operation instanceof KvRequest.Write ? written : read).add(Span.only(operation.key().utf8())));
    batch.checks().forEach(check -> read.add(check instanceof Check.RangeIs checked ? Spans.of(checked.range()) : Span.only(check.key().utf8())));
    spansOf(Stream.concat(leases.stream(), batch.boundLeases().stream())).forEach(read::add);
    written.sort(Span.BY_START);
    read.sort(Span.BY_START);
    return new Footprint(written, read);
  }

  private static Stream<Span> spansOf(Stream<LeaseId> leases) {
    return leases.map(lease -> Spans.ofLease(lease.number()));
  }

  /** Also locks the leases that the trial creates. The client learns their ids before they exist. */
  Footprint withLeasesOf(BatchRun.Trial trial) {
    Stream<LeaseId> created = Stream.concat(Stream.of(trial.then()), trial.otherwise().stream()).flatMap(branch -> branch.newLeases().keySet().stream());
    return new Footprint(Stream.concat(written.stream(), spansOf(created).sorted(Span.BY_START)).toList(), read);
  }

  boolean conflictsWith(Footprint other) {
    return overlap(written, other.written) || overlap(written, other.read) || overlap(read, other.written);
  }

  private static boolean overlap(List<Span> left, List<Span> right) {
    int i = 0;
    int j = 0;
    while (i < left.size() && j < right.size()) {
      if (left.get(i).isBefore(right.get(j))) {
        i++;
      } else if (right.get(j).isBefore(left.get(i))) {
        j++;
      } else {
        return true;
      }
    }
    return false;
  }

  long sizeBytes() {
    return Stream.concat(written.stream(), read.stream()).mapToLong(span -> SPAN_BYTES + span.start().length + span.end().length).sum();
  }
}
