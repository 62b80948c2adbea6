package io.flotilla.kv.store;

import io.flotilla.cluster.client.KeptReply;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvResult;
import io.flotilla.kv.LeaseId;
import io.flotilla.kv.StoredLease;
import io.flotilla.persistence.SnapshotContent;
import io.flotilla.raft.machine.CopyOnWriteTree;
import io.flotilla.raft.machine.PartWriter;
import io.flotilla.raft.machine.StateParts;
import java.util.List;

/**
 * What a consistency check compares: all that a snapshot has, in a form that does not depend on where the records are.
 * The texts of refusals are left out, because they depend on the release and the locale that applied the command.
 */
final class CheckedParts {
  private CheckedParts() {}

  static void offer(StateParts parts, Store store, Sessions sessions, Moves moves, Votes votes, WriteFreeze writeFreeze) {
    TreeStore records = store.records.store();
    long[] counters = {store.revisions.latest(), store.revisions.timeMillis(), records.count()};
    byte[] shards = MovesSnapshot.CODEC.encode(MovesSnapshot.of(store, moves));
    parts.add("counters", PartWriter.content(out -> out.writeNumbers(counters)));
    parts.add("shards", out -> out.write(shards));
    parts.add("holds", PartWriter.contentOf(SnapshotFormat.namedPartsOf(store, writeFreeze), SnapshotFormat.PART::encode));
    parts.add("sessions", ofSessions(sessions.view()));
    parts.add("transactions", ofTransactions(votes.view(), store.keyLocks.reservations()));
    parts.add("leases", ofLeases(List.copyOf(store.leases.byId().values()), records.leases().view()));
    parts.add("history", ofHistory(store.history.view()));
    records.offerForCheck(parts);
  }

  private static SnapshotContent ofSessions(List<Session> sessions) {
    return PartWriter.content(out -> sessions.forEach(session -> {
      out.writeNumbers(session.id().getMostSignificantBits(), session.id().getLeastSignificantBits(), session.lastUsedMillis(),
          session.firstOutstanding(), session.latestSequence(), session.replies().size());
      session.replies().forEach((sequence, reply) -> {
        out.writeNumbers(sequence);
        out.write(KeptReply.of(KeptReply.checksumOf(reply), withoutText(KeptReply.replyOf(reply))));
      });
    }));
  }

  private static SnapshotContent ofTransactions(List<Votes.Stored> votes, List<KeyLocks.Reservation> reservations) {
    return PartWriter.content(out -> {
      out.writeAll(votes, vote -> SnapshotFormat.VOTE.encode(vote instanceof Votes.Prepared open ? withoutText(open) : vote));
      out.writeAll(reservations, SnapshotFormat.RESERVATION::encode);
    });
  }

  private static SnapshotContent ofLeases(List<StoredLease> leases, CopyOnWriteTree.View<LeaseId> keys) {
    return PartWriter.content(out -> {
      out.writeAll(leases, SnapshotFormat.LEASE::encode);
      CopyOnWriteTree.scan(keys, (key, lease) -> {
        out.write(key, SnapshotFormat.LEASE_ID.encode(lease));
        return true;
      });
    });
  }

  /** The commands bring the history's limit along, so it does not depend on a replica's settings. */
  private static SnapshotContent ofHistory(List<History.Saved> segments) {
    return PartWriter.content(out -> segments.forEach(segment -> {
      out.write(segment.start());
      out.writeNumbers(segment.droppedRevision());
      out.writeAll(segment.entries(), SnapshotFormat.CHANGE::encode);
    }));
  }

  private static Votes.Prepared withoutText(Votes.Prepared vote) {
    BatchRun.Trial trial = vote.trial();
    BatchRun.Trial bare = new BatchRun.Trial(trial.failedCheck(), withoutText(trial.then()),
        trial.otherwise().map(CheckedParts::withoutText), trial.maxBytes());
    return new Votes.Prepared(vote.request(), vote.footprint(), bare, vote.sinceMillis());
  }

  private static Branch withoutText(Branch branch) {
    return new Branch(withoutText(branch.reply()), branch.records(), branch.newLeases());
  }

  private static byte[] withoutText(byte[] result) {
    return KvResult.CODEC.decodeTrusted(result) instanceof KvReply reply ? KvResult.CODEC.encode(withoutText(reply)) : result;
  }

  private static KvReply withoutText(KvReply reply) {
    return switch (reply) {
      case KvReply.Invalid _ -> new KvReply.Invalid("");
      case KvReply.Conflict _ -> new KvReply.Conflict("");
      case KvReply other -> other;
    };
  }
}
