package io.flotilla.etcd.gateway;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.etcd.store.Entry;
import io.flotilla.etcd.store.EtcdQuery.AtPosition;
import io.flotilla.etcd.store.EtcdQuery.AtRevision;
import io.flotilla.etcd.store.EtcdQuery.Moment;
import io.flotilla.etcd.store.EtcdQuery.ReadChanges;
import io.flotilla.etcd.store.EtcdQuery.Scan;
import io.flotilla.etcd.store.EtcdQuery.Wanted;
import io.flotilla.etcd.store.EtcdReply.Changes;
import io.flotilla.etcd.store.EtcdReply.Scanned;
import io.flotilla.etcd.store.KeySpan;
import io.flotilla.etcd.store.KeyValues;
import io.flotilla.etcd.store.Position;
import io.flotilla.etcd.wire.EtcdError;
import io.flotilla.etcd.wire.LockMessages.LeaderResponse;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.LongStream;

/** Reads the leader of an election, once or after each change of its queue. */
final class Observation {
  private final GatewayContext context;
  private final Listings listings;
  private final Call call;
  private final KeySpan queue;
  private Optional<Position> sent = Optional.empty();
  /** The leaders up to this revision have been sent. */
  private long revision;

  Observation(GatewayContext context, Listings listings, Call call, byte[] name) {
    this.context = context;
    this.listings = listings;
    this.call = call;
    queue = Contender.queueOf(name);
  }

  CompletionStage<Body> leader() {
    return read(new AtRevision(0)).thenApply(found -> {
      EtcdError.NONE_ELECTED.unless(!found.entries().isEmpty());
      return responseOf(found);
    });
  }

  /** Sends the leader, and goes on in the background until the call ends. */
  CompletionStage<Void> follow() {
    return read(new AtRevision(0)).thenCompose(this::sendIfNew).thenRun(this::repeat);
  }

  private void repeat() {
    var _ = completedFuture(revision).thenCompose(_ -> step()).whenComplete((_, failure) -> {
      if (failure == null) {
        repeat();
      } else {
        call.fail(context.self.errorOf(failure));
      }
    });
  }

  /** Reads the leader after the queue's next change, or waits for one. */
  private CompletionStage<Void> step() {
    Wakeup wakeup = new Wakeup(context.feed, call, queue, revision);
    if (context.feed.begunRevision() <= revision) {
      return skipQuietRevisions(wakeup).thenCompose(_ -> passChanges());
    }
    long begun = context.feed.begunRevision();
    return passChanges().thenCompose(_ -> {
      if (revision < begun) {
        wakeup.close();
        return completedFuture(null);
      }
      return skipQuietRevisions(wakeup);
    });
  }

  /** They may be compacted before the queue changes again. */
  private CompletionStage<Void> skipQuietRevisions(Wakeup wakeup) {
    return wakeup.woken().thenRun(() -> revision = Math.max(revision, wakeup.quietRevision()));
  }

  /** Passes one page of the log, and sends each new leader in it. */
  private CompletionStage<Void> passChanges() {
    ReadChanges query = new ReadChanges(queue, Position.after(revision), Long.MAX_VALUE, Wanted.KEYS);
    return context.feed.begunRevision() <= revision ? completedFuture(null) : context.pages.changes(call, query).thenCompose(reply -> {
      EtcdError.COMPACTED.unless(reply instanceof Changes);
      Changes page = (Changes) reply;
      long last = Math.max(revision + 1, page.completeRevision());
      LongStream changed = page.changes().stream().mapToLong(change -> change.entry().modRevision())
          .filter(each -> each < last);
      CompletionStage<Void> done = completedFuture(null);
      for (long each : LongStream.concat(changed, LongStream.of(last)).distinct().toArray()) {
        done = done.thenCompose(_ -> read(new AtPosition(Position.after(each)))).thenCompose(this::sendIfNew);
      }
      return done;
    });
  }

  private CompletionStage<Scanned> read(Moment moment) {
    context.rightsOf(call).requireRead(queue);
    return listings.first(call, Scan.of(queue, moment), Contender.BY_CREATION, 1);
  }

  private CompletionStage<Void> sendIfNew(Scanned found) {
    revision = found.at().revision() - 1;
    Optional<Position> leader = found.entries().stream().findFirst().map(Entry::position);
    if (leader.isEmpty() || leader.equals(sent)) {
      return completedFuture(null);
    }
    sent = leader;
    return call.send(responseOf(found));
  }

  private Body responseOf(Scanned found) {
    return Body.of(new LeaderResponse(context.header(found.at().revision() - 1), Optional.empty()))
        .plus(Body.of(KeyValues.encode(LeaderResponse.KV, found.entries())));
  }
}
