package io.flotilla.etcd.gateway;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.flotilla.etcd.store.Change;
import io.flotilla.etcd.store.Entry;
import io.flotilla.etcd.store.EtcdQuery.ReadChanges;
import io.flotilla.etcd.store.EtcdReply;
import io.flotilla.etcd.store.EtcdReply.Changes;
import io.flotilla.etcd.store.EtcdReply.Swept;
import io.flotilla.etcd.store.KeyValues;
import io.flotilla.etcd.store.Position;
import io.flotilla.etcd.wire.EtcdError;
import io.flotilla.etcd.wire.WatchMessages.WatchResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Reads a watcher's next page of the log, and sends its complete revisions as one response. A revision that is larger
 * than a page is read twice: once for its size, and once at the client's pace.
 */
final class Delivery {
  private final GatewayContext context;
  private final Call call;
  private final Watcher watcher;
  private final long firstRevision;
  /** In a large revision: where its next page begins, and the size of its unsent events. */
  private Position position;
  private long unsentBytes;
  /** The size of the events that have been measured, but not yet read again. */
  private long unreadBytes;

  Delivery(GatewayContext context, Call call, Watcher watcher) {
    this.context = context;
    this.call = call;
    this.watcher = watcher;
    firstRevision = watcher.nextRevision;
    position = Position.startOf(firstRevision);
  }

  /** Moves the watcher on, at most past this revision. If the result fails, nothing has been sent. */
  CompletionStage<Optional<Swept>> run(long lastRevision) {
    return completedFuture(position).thenCompose(_ -> read(lastRevision)).thenCompose(reply -> {
      if (reply instanceof Swept swept) {
        return completedFuture(Optional.of(swept));
      }
      Changes page = (Changes) reply;
      long revision = Math.max(firstRevision, page.completeRevision());
      return (page.completeRevision() < firstRevision ? sendLargeRevision() : sendComplete(page)).thenApply(_ -> {
        watcher.nextRevision = revision + 1;
        return Optional.empty();
      });
    });
  }

  private CompletionStage<EtcdReply> read(long lastRevision) {
    return context.pages.changes(call, new ReadChanges(watcher.keys(), position, lastRevision, watcher.wanted));
  }

  private CompletionStage<Void> sendComplete(Changes page) {
    long revision = page.completeRevision();
    List<Change> complete = new ArrayList<>(page.changes());
    while (!complete.isEmpty() && complete.getLast().entry().modRevision() > revision) {
      complete.removeLast();
    }
    return complete.isEmpty() ? completedFuture(null)
        : encode(complete).thenCompose(events ->
            call.sendIf(() -> !watcher.isEnded, responseOf(revision, false).plus(Body.of(events))));
  }

  private Body responseOf(long revision, boolean isFragment) {
    promise(revision);
    return headOf(revision, isFragment);
  }

  private void promise(long revision) {
    watcher.promisedRevision = revision;
    watcher.hasHadEvents = true;
  }

  private Body headOf(long revision, boolean isFragment) {
    return Body.of(WatchResponse.ofEvents(context.header(revision), watcher.id, List.of(), isFragment));
  }

  // Large revisions

  private CompletionStage<Void> sendLargeRevision() {
    Body head = headOf(firstRevision, false);
    Sink.Meter meter = call.sink.newMeter();
    head.measure(meter);
    return measure(meter).thenCompose(_ -> {
      position = Position.startOf(firstRevision);
      return unsentBytes == 0
          ? completedFuture(null)
          : call.inTurn(() -> watcher.isEnded ? completedFuture(null) : writeLargeRevision(head, meter.finish()));
    });
  }

  private CompletionStage<Void> measure(Sink.Meter meter) {
    return nextPage().thenCompose(events -> {
      meter.add(events);
      unsentBytes += events.length;
      return position.revision() > firstRevision ? completedFuture(null) : measure(meter);
    });
  }

  /** A client resumes after an error of the kind "unavailable". It then learns of a compaction in the usual way. */
  private CompletionStage<Void> writeLargeRevision(Body head, long wireBytes) {
    unreadBytes = unsentBytes;
    promise(firstRevision);
    CompletionStage<Void> written = watcher.request.fragment() ? writeFragments()
        : call.write(head.plus(Body.later(unsentBytes, this::nextMeasuredPage)), wireBytes);
    return written.exceptionallyCompose(failure ->
        failedFuture(EtcdError.in(failure).isPresent() ? EtcdError.TIMED_OUT.exception() : failure));
  }

  /** No other response may come between the fragments, because the Go client joins them by their order. */
  private CompletionStage<Void> writeFragments() {
    return nextMeasuredPage().thenCompose(events -> {
      unsentBytes -= events.length;
      CompletionStage<Void> written =
          events.length == 0
              ? completedFuture(null)
              : call.write(responseOf(firstRevision, unsentBytes > 0).plus(Body.of(events)));
      return written.thenCompose(_ -> unsentBytes == 0 ? completedFuture(null) : writeFragments());
    });
  }

  /** The revision is shorter than measured if the sweep has dropped its previous values in the meantime. */
  private CompletionStage<byte[]> nextMeasuredPage() {
    return nextPage().thenApply(events -> {
      unreadBytes -= events.length;
      EtcdError.COMPACTED.unless(unreadBytes == 0 || (unreadBytes > 0 && position.revision() == firstRevision));
      return events;
    });
  }

  private CompletionStage<byte[]> nextPage() {
    return read(firstRevision).thenCompose(reply -> {
      EtcdError.COMPACTED.unless(reply instanceof Changes);
      position = ((Changes) reply).next();
      return encode(((Changes) reply).changes());
    });
  }

  // Events

  /** A value and its predecessor together can be larger than a message between nodes. Then the page has only the value. */
  private CompletionStage<byte[]> encode(List<Change> changes) {
    boolean lacksPrevious = watcher.wanted.previous() && !changes.isEmpty()
        && !changes.getFirst().isCreation() && changes.getFirst().previous().isEmpty();
    if (!lacksPrevious) {
      return completedFuture(eventsOf(changes));
    }
    Entry entry = changes.getFirst().entry();
    long bytes = entry.heldBytes();
    call.hold(bytes);
    return previousOf(entry).whenComplete((_, _) -> call.release(bytes)).thenApply(before -> {
      List<Change> whole = new ArrayList<>(changes);
      whole.set(0, new Change(entry, before));
      return eventsOf(whole);
    });
  }

  /** As in etcd, an event at the floor is sent even if its previous value is gone. */
  private CompletionStage<Optional<Entry>> previousOf(Entry entry) {
    return context.pages.previous(call, entry).thenApply(before -> before.entries().stream().findFirst())
        .exceptionallyCompose(failure -> EtcdError.in(failure).equals(Optional.of(EtcdError.COMPACTED))
            ? context.pages.latestState().thenApply(state -> {
              EtcdError.COMPACTED.unless(state.floor() == entry.modRevision());
              return Optional.empty();
            })
            : failedFuture(failure));
  }

  private static byte[] eventsOf(List<Change> changes) {
    return KeyValues.encodeEvents(WatchResponse.EVENTS, changes);
  }
}
