package io.flotilla.etcd.gateway;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.codec.RecordCodec;
import io.flotilla.etcd.store.Entry;
import io.flotilla.etcd.store.EtcdQuery;
import io.flotilla.etcd.store.EtcdQuery.Scan;
import io.flotilla.etcd.store.EtcdReply;
import io.flotilla.etcd.store.KeySpan;
import io.flotilla.etcd.store.Position;
import io.flotilla.etcd.wire.ClusterMessages.HashKvResponse;
import io.flotilla.etcd.wire.Code;
import io.flotilla.etcd.wire.EtcdError;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.actor.RaftClientProtocol.Replies;
import io.flotilla.raft.actor.RaftClientProtocol.Reply;
import io.flotilla.raft.actor.RaftClientProtocol.Request;
import io.flotilla.raft.actor.RaftClientProtocol.Requests;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.zip.CRC32C;

/**
 * Answers one {@code HashKV} from this node's own replica, page by page. It hashes the keys at the compacted revision, the
 * later changes, and the index at the end. So the result depends neither on the sweep nor on the size of pages.
 */
final class KeyHash {
  private static final EtcdError NO_REPLICA = EtcdError.ofFlotilla(Code.FAILED_PRECONDITION, "this node has no replica of etcd's keys");
  private static final EtcdError NO_ANSWER = EtcdError.ofFlotilla(Code.UNAVAILABLE, "this node's replica is stopped, starting or overloaded");
  private static final EtcdQuery.Wanted WITH_VALUES = new EtcdQuery.Wanted(true, true, true, false);
  private static final RecordCodec<Entry> ENTRY = RecordCodec.of(Entry.class);

  private final GatewayContext context;
  private final Call call;
  private final String node;
  private final CRC32C checksum = new CRC32C();

  KeyHash(GatewayContext context, Call call) {
    this.context = context;
    this.call = call;
    node = context.node.self().id();
  }

  /** 0 stands for the replica's latest revision. */
  CompletionStage<Body> upTo(long wanted) {
    NO_REPLICA.unless(context.replicas.members().contains(node) && !PeerId.isWitness(node));
    return ownState().thenCompose(state -> {
      long revision = wanted > 0 ? wanted : state.revision();
      EtcdError.FUTURE_REVISION.unless(revision <= state.revision());
      EtcdError.COMPACTED.unless(revision >= state.floor());
      return addKeys(scanAt(state.floor()))
          .thenCompose(_ -> addChanges(Position.after(state.floor()), revision))
          .thenCompose(_ -> addKeys(scanAt(revision).withValues(false)))
          .thenApply(_ -> Body.of(new HashKvResponse(context.header(state.revision()), checksum.getValue(), state.floor(), revision)));
    });
  }

  /** The serializable read lets the replica catch up with this node's writes. Otherwise their revisions would be in its future. */
  private CompletionStage<EtcdReply.State> ownState() {
    return context.pages.serializableState().thenCompose(_ -> ask(new EtcdQuery.GetState())).thenApply(EtcdReply.State.class::cast);
  }

  private static Scan scanAt(long revision) {
    return Scan.of(KeySpan.ALL, new EtcdQuery.AtPosition(Position.after(revision)));
  }

  private CompletionStage<Void> addKeys(Scan scan) {
    return ask(scan).thenApply(EtcdReply.Scanned.class::cast).thenCompose(page -> {
      page.entries().forEach(this::add);
      return page.next().isEmpty() ? completedFuture(null) : addKeys(scan.continuedIn(KeySpan.ALL.from(page.next().get()), page.at()));
    });
  }

  private CompletionStage<Void> addChanges(Position from, long lastRevision) {
    if (from.revision() > lastRevision) {
      return completedFuture(null);
    }
    return ask(new EtcdQuery.ReadChanges(KeySpan.ALL, from, lastRevision, WITH_VALUES)).thenCompose(reply -> {
      if (!(reply instanceof EtcdReply.Changes page)) {
        throw EtcdError.COMPACTED.exception();
      }
      page.changes().forEach(change -> add(change.entry()));
      return addChanges(page.next(), lastRevision);
    });
  }

  private void add(Entry entry) {
    checksum.update(ENTRY.encode(entry));
  }

  /** Bypasses the router, which may choose another replica. The pause lets the thread read its sockets between two pages. */
  private CompletionStage<EtcdReply> ask(EtcdQuery query) {
    call.requireOpen();
    Request read = new Request.Read(0, Request.ReadMode.STALE, EtcdQuery.CODEC.encode(query), 0);
    CompletionStage<Optional<Replies>> replies =
        context.replicas.ask(node, replyTo -> new Requests(List.of(read), replyTo), context.settings.requestTimeout());
    return context.self.adopt(replies).thenCombine(context.self.pause(), (answer, _) -> replyIn(answer));
  }

  private static EtcdReply replyIn(Optional<Replies> answer) {
    if (answer.orElseThrow(EtcdError.TIMED_OUT::exception).replies().getFirst() instanceof Reply.Answered answered) {
      return EtcdGroup.unlessRefused(EtcdReply.CODEC.decodeTrusted(answered.result()));
    }
    throw NO_ANSWER.exception();
  }
}
