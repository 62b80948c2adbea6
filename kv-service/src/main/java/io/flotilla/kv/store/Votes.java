package io.flotilla.kv.store;

import io.flotilla.cluster.client.KeptReply;
import io.flotilla.codec.Since;
import io.flotilla.kv.Check;
import io.flotilla.kv.Claim;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.KvResult;
import io.flotilla.kv.LeaseId;
import io.flotilla.kv.Part;
import io.flotilla.kv.SessionStamp;
import io.flotilla.kv.Vote;
import io.flotilla.kv.VoteCommand;
import io.flotilla.kv.VoteQuery;
import io.flotilla.raft.machine.layers.Span;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A group's side of two-phase commit. A part is prepared by its yes vote, then committed, and then closed. An abort or a no vote closes it at once.
 *
 * <p>Only closed parts expire. A prepared part must stay, because its client may already have the reply. A committed part must stay until
 * {@code Forget}. Otherwise a resolver would abort the parts that are still prepared.
 */
final class Votes {
  /** After these times, the coordinator has probably died. */
  private static final long PREPARED_MILLIS = 500;
  private static final long COMMITTED_MILLIS = 2_000;
  private static final int MAX_OPEN = 100_000;
  private static final long MAX_OPEN_BYTES = 32 << 20;
  private static final int LISTED_KEYS = 10;
  private static final long PART_BYTES = 160;
  private static final Vote CLOSED = new Vote.No(new KvResult.Busy());

  /** What a snapshot contains about a part. */
  sealed interface Stored {}

  record Prepared(VoteCommand.Prepare request, Footprint footprint, BatchRun.Trial trial, long sinceMillis) implements Stored {
    long sizeBytes() {
      return PART_BYTES * request.parts().size() + footprint.sizeBytes() + trial.then().sizeBytes() + trial.otherwise().map(Branch::sizeBytes).orElse(0L)
          + request.batch().checks().stream().mapToLong(check -> check instanceof Check.ValueIs checked ? checked.value().length : 0).sum();
    }
  }

  record Committed(Part part, List<Part> parts, KvReply reply, long sinceMillis) implements Stored {
    long sizeBytes() {
      return PART_BYTES * parts.size() + Branch.sizeOf(reply);
    }
  }

  record Closed(Part part) implements Stored {}

  /** The checksum of the whole write of a prepared part. */
  @Since(KeptReply.LEVEL)
  record ChecksumOfPart(Part part, int checksum) implements Stored {}

  private final Store store;
  private final Sessions sessions;
  private final long generation;
  /** Both maps have their oldest entries first. */
  private final LinkedHashMap<Part, Prepared> prepared = new LinkedHashMap<>();
  private final LinkedHashMap<Part, Committed> committed = new LinkedHashMap<>();
  private final NavigableSet<Part> closed = new TreeSet<>();
  private final SortedMap<Part, Integer> checksums = new TreeMap<>();
  private long openBytes;

  Votes(Store store, Sessions sessions, long generation) {
    this.store = store;
    this.sessions = sessions;
    this.generation = generation;
  }

  Vote.Reply apply(VoteCommand command) {
    return apply(command, OptionalInt.empty());
  }

  /** {@code checksum} is that of the whole write of a {@code Prepare}, if its coordinator has sent it. */
  Vote.Reply apply(VoteCommand command, OptionalInt checksum) {
    return replyWith(switch (command) {
      case VoteCommand.Prepare prepare -> voteOf(prepare.part()).orElseGet(() -> onPrepare(prepare, checksum));
      case VoteCommand.Commit(var part, var reply) -> {
        OptionalInt ofWrite = checksums.containsKey(part) ? OptionalInt.of(checksums.get(part)) : OptionalInt.empty();
        unlock(part).ifPresent(vote -> commit(vote, ofWrite, reply));
        yield recover(part);
      }
      case VoteCommand.Abort(var part, var retries) -> {
        unlock(part).filter(_ -> retries).ifPresent(vote -> store.keyLocks.reserve(vote.request.claim(), vote.footprint, true));
        yield recover(part);
      }
      case VoteCommand.Recover(var part) -> recover(part);
      case VoteCommand.Forget(var parts) -> {
        parts.forEach(this::forget);
        yield CLOSED;
      }
    });
  }

  private Vote.Reply replyWith(Vote vote) {
    return new Vote.Reply(vote, generation, nowMillis(), store.revisions.latest());
  }

  /** Empty if the part can still vote. */
  private Optional<Vote> voteOf(Part part) {
    Prepared vote = prepared.get(part);
    if (vote != null) {
      return Optional.of(new Vote.Yes(vote.trial.findings(vote.request.positions())));
    }
    if (committed.containsKey(part)) {
      return Optional.of(new Vote.Committed(committed.get(part).reply));
    }
    return closed.contains(part) || part.deadlineMillis() < nowMillis() || part.generation() != generation ? Optional.of(CLOSED) : Optional.empty();
  }

  private Vote onPrepare(VoteCommand.Prepare request, OptionalInt checksum) {
    BatchRun run = store.newRun(request.write());
    Set<LeaseId> leases = run.leasesOf(request.batch());
    Footprint footprint = Footprint.of(request.batch(), leases);
    Optional<KvResult> refusal = sessions.replyTo(request.write().stamp(), checksum).or(() -> refusalOf(request.batch(), leases))
        .or(() -> store.keyLocks.admitOrReserve(request.claim(), footprint, true));
    if (refusal.isPresent()) {
      closed.add(request.part());
      return new Vote.No(refusal.get());
    }
    BatchRun.Trial trial = run.tryOut(request.batch());
    add(new Prepared(request, footprint.withLeasesOf(trial), trial, nowMillis()));
    checksum.ifPresent(ofWrite -> checksums.put(request.part(), ofWrite));
    return voteOf(request.part()).orElseThrow();
  }

  private Optional<KvResult> refusalOf(KvRequest.Batch batch, Set<LeaseId> leases) {
    if (prepared.size() + committed.size() >= MAX_OPEN || (store.limitsCopies() && openBytes >= MAX_OPEN_BYTES)) {
      return Optional.of(new KvReply.Unavailable(KvReply.Reason.OVERLOADED));
    }
    // A lease past its deadline gets no new lock. Otherwise overlapping transactions could keep it alive forever.
    boolean isEnding = leases.stream().flatMap(id -> store.leases.find(id).stream()).anyMatch(lease -> lease.deadlineMillis() < nowMillis());
    return store.serves(batch) && !isEnding ? Optional.empty() : Optional.of(new KvResult.TryLater());
  }

  private Optional<Prepared> unlock(Part part) {
    Optional<Prepared> vote = Optional.ofNullable(prepared.remove(part));
    checksums.remove(part);
    store.keyLocks.unlock(part.transaction());
    openBytes -= vote.map(Prepared::sizeBytes).orElse(0L);
    return vote;
  }

  private void commit(Prepared vote, OptionalInt checksum, KvReply reply) {
    VoteCommand.Prepare request = vote.request;
    if (reply instanceof KvReply.BatchApplied applied) {
      store.apply(applied.checksHeld() ? vote.trial.then() : vote.trial.otherwise().orElseThrow(), request.part().transaction(), request.write().bounds());
    }
    sessions.once(request.write(), checksum, nowMillis(), () -> reply);
    store.keyLocks.onAnswered(request.claim(), vote.footprint, reply);
    add(new Committed(request.part(), request.parts(), reply, nowMillis()));
  }

  /** Stores the no. Otherwise a late {@code Prepare} could complete the yes votes after another part was aborted. */
  private Vote recover(Part part) {
    if (voteOf(part).isEmpty()) {
      add(new Closed(part));
    }
    return voteOf(part).orElse(CLOSED);
  }

  private void forget(Part part) {
    if (committed.containsKey(part)) {
      openBytes -= committed.remove(part).sizeBytes();
      closed.add(part);
    }
  }

  void add(Stored stored) {
    switch (stored) {
      case Prepared vote -> {
        prepared.put(vote.request.part(), vote);
        store.keyLocks.lock(vote.request.part().transaction(), vote.footprint);
        openBytes += vote.sizeBytes();
      }
      case Committed vote -> {
        committed.put(vote.part, vote);
        openBytes += vote.sizeBytes();
      }
      case Closed vote -> closed.add(vote.part);
      case ChecksumOfPart(var part, var checksum) -> checksums.put(part, checksum);
    }
  }

  void expire() {
    while (!closed.isEmpty() && closed.first().deadlineMillis() < nowMillis()) {
      closed.pollFirst();
    }
  }

  /** Looks for changes in the history. Comparing records would miss a key that was created and deleted in between. */
  Vote.Reply read(VoteQuery.ReadPart query) {
    KvRequest.Batch batch = query.read().batch();
    if (!store.serves(batch)) {
      return replyWith(new Vote.No(new KvResult.TryLater()));
    }
    Footprint footprint = Footprint.of(batch);
    boolean hasChanged = query.unchangedAfter().filter(revision -> store.history.mayHaveChanged(footprint.read(), revision)).isPresent();
    return replyWith(hasChanged || store.keyLocks.isLocked(footprint) ? new Vote.No(new KvResult.Busy())
        : new Vote.Yes(store.newReadingRun(query.read().maxValueBytes()).tryOut(batch).findings(query.positions())));
  }

  /** Whether a copy of this write may be committed, although the session has no reply yet. */
  boolean isPrepared(SessionStamp stamp) {
    return prepared.values().stream().anyMatch(vote -> vote.request.write().stamp().equals(stamp));
  }

  /**
   * Returns true if no part has locked keys of the span. Otherwise reserves the span, so that steady load cannot prevent a move. If an overdue vote
   * holds the lock, reserves nothing, because that lock may last long.
   */
  boolean drain(Span span, long move) {
    Footprint all = Footprint.writing(span);
    return overduePrepared().noneMatch(vote -> vote.footprint.conflictsWith(all))
        && store.keyLocks.admitOrReserve(new Claim(new UUID(0, move), Long.MAX_VALUE, false), all, false).isEmpty();
  }

  /** When the first vote is overdue. Empty if all parts are closed. */
  OptionalLong dueMillis() {
    long millis = Math.min(prepared.isEmpty() ? Long.MAX_VALUE : prepared.firstEntry().getValue().sinceMillis + PREPARED_MILLIS,
        committed.isEmpty() ? Long.MAX_VALUE : committed.firstEntry().getValue().sinceMillis + COMMITTED_MILLIS);
    return millis == Long.MAX_VALUE ? OptionalLong.empty() : OptionalLong.of(millis);
  }

  VoteQuery.Overdue overdue() {
    List<VoteQuery.OverdueVote> all = Stream.concat(
        overduePrepared().map(vote -> new VoteQuery.OverdueVote(vote.request.parts(), nowMillis() - vote.sinceMillis,
            vote.request.batch().keys().stream().distinct().limit(LISTED_KEYS).toList())),
        committed.values().stream().takeWhile(vote -> vote.sinceMillis + COMMITTED_MILLIS < nowMillis())
            .map(vote -> new VoteQuery.OverdueVote(vote.parts, nowMillis() - vote.sinceMillis, List.of()))).collect(Collectors.toCollection(ArrayList::new));
    // The list may not fit into a message. If it always began with the same votes, those that wait for a dead group would hide the others.
    Collections.rotate(all, (int) nowMillis());
    return new VoteQuery.Overdue(ScanPage.firstOf(all,
        vote -> PART_BYTES * vote.parts().size() + vote.lockedKeys().stream().mapToLong(key -> key.utf8().length).sum()));
  }

  boolean hasOverdueWrites() {
    return overduePrepared().anyMatch(vote -> !vote.footprint.written().isEmpty());
  }

  private Stream<Prepared> overduePrepared() {
    return prepared.values().stream().takeWhile(vote -> vote.sinceMillis + PREPARED_MILLIS < nowMillis());
  }

  /** A copy for another thread. */
  List<Stored> view() {
    List<Stored> all = new ArrayList<>(prepared.values());
    all.addAll(committed.values());
    closed.forEach(part -> all.add(new Closed(part)));
    checksums.forEach((part, checksum) -> all.add(new ChecksumOfPart(part, checksum)));
    return all;
  }

  long sizeBytes() {
    return openBytes + PART_BYTES * closed.size();
  }

  private long nowMillis() {
    return store.revisions.timeMillis();
  }
}
