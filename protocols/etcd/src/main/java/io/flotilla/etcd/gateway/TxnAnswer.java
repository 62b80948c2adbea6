package io.flotilla.etcd.gateway;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.flotilla.etcd.store.EtcdQuery.AtPosition;
import io.flotilla.etcd.store.KeySpan;
import io.flotilla.etcd.store.Outcome;
import io.flotilla.etcd.store.Position;
import io.flotilla.etcd.wire.EtcdError;
import io.flotilla.etcd.wire.KvMessages.DeleteRangeRequest;
import io.flotilla.etcd.wire.KvMessages.DeleteRangeResponse;
import io.flotilla.etcd.wire.KvMessages.KeyRequest;
import io.flotilla.etcd.wire.KvMessages.PutRequest;
import io.flotilla.etcd.wire.KvMessages.PutResponse;
import io.flotilla.etcd.wire.KvMessages.RangeRequest;
import io.flotilla.etcd.wire.KvMessages.RequestOp;
import io.flotilla.etcd.wire.KvMessages.ResponseOp;
import io.flotilla.etcd.wire.KvMessages.TxnRequest;
import io.flotilla.etcd.wire.KvMessages.TxnResponse;
import io.flotilla.etcd.wire.ResponseHeader;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.LongFunction;

/**
 * Makes the response to a transaction that has run. The group's reply has no values, so this class reads them at each
 * operation's position.
 */
final class TxnAnswer {
  private final Listings listings;
  private final Call call;
  private final boolean hasChangedKeys;
  private final Iterator<Boolean> branches;
  private final Iterator<Integer> changes;
  /** That of the next operation. */
  private Position position;

  TxnAnswer(Listings listings, Call call, Outcome.Executed executed) {
    this.listings = listings;
    this.call = call;
    hasChangedKeys = executed.revision() == executed.start().revision();
    branches = executed.branches().iterator();
    changes = executed.changes().iterator();
    position = executed.start();
  }

  CompletionStage<Body> of(TxnRequest request, Optional<ResponseHeader> header) {
    return neverAsRefusal(transaction(request, header));
  }

  /** For a put or a deletion that was sent by itself. */
  CompletionStage<Body> ofOnly(KeyRequest request, LongFunction<Optional<ResponseHeader>> header) {
    return neverAsRefusal(operation(request, header));
  }

  /** Most errors mean that nothing has changed. So a failed read after a write must be reported as an unknown outcome. */
  private CompletionStage<Body> neverAsRefusal(CompletionStage<Body> answer) {
    return answer.exceptionallyCompose(failure -> {
      boolean mayMislead = hasChangedKeys && EtcdError.in(failure).isPresent();
      return failedFuture(mayMislead ? EtcdError.TIMED_OUT.exception() : failure);
    });
  }

  private CompletionStage<Body> transaction(TxnRequest request, Optional<ResponseHeader> header) {
    boolean hasHeld = branches.next();
    CompletionStage<Body> answer = completedFuture(Body.of(new TxnResponse(header, hasHeld, List.of())));
    for (RequestOp operation : hasHeld ? request.success() : request.failure()) {
      KeyRequest inner = operation.request();
      answer = answer.thenCompose(earlier -> operation(inner, TxnAnswer::innerHeader)
          .thenApply(body -> earlier.plus(body.inField(fieldOf(inner)).inField(TxnResponse.RESPONSES))));
    }
    return answer;
  }

  private static int fieldOf(KeyRequest request) {
    return switch (request) {
      case RangeRequest _ -> ResponseOp.RANGE;
      case PutRequest _ -> ResponseOp.PUT;
      case DeleteRangeRequest _ -> ResponseOp.DELETE_RANGE;
      case TxnRequest _ -> ResponseOp.TXN;
    };
  }

  private CompletionStage<Body> operation(KeyRequest request, LongFunction<Optional<ResponseHeader>> headerOf) {
    Position before = position;
    return switch (request) {
      case TxnRequest nested -> transaction(nested, headerOf.apply(0));
      case PutRequest put -> {
        Body head = Body.of(new PutResponse(headerOf.apply(passOperation()), Optional.empty()));
        yield previous(put.prevKv(), KeySpan.only(put.key()), before, PutResponse.PREV_KV).thenApply(head::plus);
      }
      case DeleteRangeRequest deletion -> {
        Optional<ResponseHeader> header = headerOf.apply(passOperation());
        int deleted = position.number() - before.number();
        KeySpan keys = KeySpan.of(deletion.key(), deletion.rangeEnd());
        yield previous(deletion.prevKv() && deleted > 0, keys, before, DeleteRangeResponse.PREV_KVS)
            .thenApply(Body.of(new DeleteRangeResponse(header, deleted, List.of()))::plus);
      }
      case RangeRequest range -> {
        Optional<ResponseHeader> header = headerOf.apply(passOperation());
        Position at = range.revision() > 0 ? Position.after(range.revision()) : before;
        yield listings.range(call, range, new AtPosition(at)).thenApply(listing -> listing.asRange(header));
      }
    };
  }

  /** Moves the position past the next operation's changes. Returns the revision for that operation's header. */
  private long passOperation() {
    position = position.plus(changes.next());
    return position.number() > 0 ? position.revision() : position.revision() - 1;
  }

  private CompletionStage<Body> previous(boolean isWanted, KeySpan keys, Position at, int field) {
    return isWanted ? listings.all(call, keys, at, field) : completedFuture(Body.EMPTY);
  }

  /** The header of an operation has only its revision, and that of a nested transaction is empty. */
  private static Optional<ResponseHeader> innerHeader(long revision) {
    return Optional.of(new ResponseHeader(0, 0, revision, 0));
  }
}
