package io.flotilla.kv.client;

import io.flotilla.cluster.client.GroupReply;
import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.cluster.sharding.ShardMap;
import io.flotilla.kv.GroupReplies;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvAnswer;
import io.flotilla.kv.KvCommand;
import io.flotilla.kv.KvQuery;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.KvResult;
import io.flotilla.kv.PartialWrites;
import io.flotilla.kv.WriteChecksum;
import io.flotilla.kv.WriteCommand;
import io.flotilla.kv.row.StoredTable;
import io.flotilla.kv.transaction.Share;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Makes the single attempts of a request: a query, a command to one group, or two-phase commit. */
final class Attempts {
  /** {@code payload} is the encoded command, or the encoded request if there is no command. */
  record Encoded(KvRequest request, Optional<WriteCommand> command, byte[] payload, boolean hasCallersStamp) {}

  private final CallContext context;
  private final Encoded encoded;
  private final Route route;
  private final KeyWait keyWait;
  private final CompletableFuture<KvAnswer> reply;
  /** Present if the request changes nothing. */
  private final Optional<KvRequest.Read> read;
  private Collection<String> groups = List.of();
  private boolean hasOtherCopies;
  private boolean mayHaveReserved;

  Attempts(CallContext context, Encoded encoded, Route route, KeyWait keyWait, CompletableFuture<KvAnswer> reply) {
    this.context = context;
    this.encoded = encoded;
    this.route = route;
    this.keyWait = keyWait;
    this.reply = reply;
    read = encoded.request instanceof KvRequest.Batch batch && batch.onlyReads()
        ? Optional.of(new KvRequest.ReadingBatch(batch, command().bounds().maxValueBytes()))
        : Optional.of(encoded.request).filter(KvRequest.Read.class::isInstance).map(KvRequest.Read.class::cast);
  }

  boolean onlyReads() {
    return read.isPresent();
  }

  /** The groups of the latest attempt. */
  Collection<String> groups() {
    return groups;
  }

  /** Whether another copy of the write may be applied, even if the latest attempt was not. */
  boolean hasOtherCopies() {
    return hasOtherCopies && read.isEmpty();
  }

  void onRepeated() {
    hasOtherCopies = true;
  }

  /** Makes an attempt in the groups that the shard map names. */
  CompletionStage<KvResult> next() {
    if (!(encoded.request instanceof KvRequest.Batch batch)) {
      return sendTo(route.owner());
    }
    ShardMap map = context.directory().latest().shards();
    groups = Share.groupsOf(batch, map);
    Optional<KvReply> refusal = Share.refusalOf(batch, map, groups.size());
    if (refusal.isPresent()) {
      return refuse(refusal.get());
    }
    if (groups.size() == 1) {
      return sendTo(groups.iterator().next());
    }
    context.endAtClose(reply);
    return transact(batch, Share.divide(batch, map));
  }

  private CompletionStage<KvResult> transact(KvRequest.Batch batch, List<Share> shares) {
    if (read.isPresent() && !keyWait.hasClaim()) {
      return context.coordinator().read(shares, command().bounds().maxValueBytes());
    }
    hasOtherCopies |= encoded.hasCallersStamp;
    return keyWait.awaitInClient(batch).thenCompose(_ ->
        context.coordinator().commit(context.ids().get(), command(), checksum(), shares, keyWait.claimed(false).claim()));
  }

  CompletionStage<KvResult> sendTo(String group) {
    if (read.isEmpty()) {
      return send(group, kindOf(encoded.request),
          !keyWait.hasClaim() ? encoded.payload : KvCommand.CODEC.encode(new KvCommand.ClaimedWrite(command(), keyWait.claim())));
    }
    if (keyWait.hasClaim() && context.claimedReads().tryAcquire()) {
      return readThroughLog(group, read.get()).whenComplete((_, _) -> context.claimedReads().release());
    }
    if (mayHaveReserved) {
      return CompletableFuture.completedFuture(new KvResult.TryLater()); // After a query, the keys would stay reserved.
    }
    // After a redirect, a replica with an outdated state must not answer.
    GroupRequest.Kind kind = route.isRedirected() ? GroupRequest.Kind.QUERY : kindOf(read.get());
    CompletionStage<KvResult> result =
        send(group, kind, encoded.command.isEmpty() ? encoded.payload : KvQuery.CODEC.encode(read.get()));
    return !keyWait.hasClaim() ? result
        : result.thenApply(found -> found instanceof KvResult.Busy ? new KvResult.TryLater() : found);
  }

  private CompletionStage<KvResult> readThroughLog(String group, KvRequest.Read request) {
    mayHaveReserved = true;
    byte[] claimed = KvCommand.CODEC.encode(new KvCommand.ClaimedRead(request, keyWait.claim()));
    return send(group, GroupRequest.Kind.RECLAIMING_COMMAND, claimed);
  }

  /** Stores the refusal in the session. Otherwise a delayed copy of the write could still be applied. */
  CompletionStage<KvResult> refuse(KvReply refusal) {
    if (read.isPresent()) {
      return CompletableFuture.completedFuture(refusal);
    }
    // The group needs only the stamp and the first key. The whole batch might be too large for one group.
    KvRequest.Get firstKey = new KvRequest.Get(new Key(encoded.request.firstKey()), KvRequest.Consistency.LINEARIZABLE);
    KvCommand.Refuse refuse = new KvCommand.Refuse(command().with(new KvRequest.Batch(List.of(firstKey))), refusal);
    String group = route.owner();
    groups = List.of(group);
    Function<byte[], GroupRequest> requestOf = bytes -> requestOf(group, GroupRequest.Kind.COMMAND, bytes);
    return PartialWrites.send(refuse, checksum(), requestOf.andThen(context.groups()::send))
        .thenApply(answer -> resultOf(requestOf.apply(KvCommand.CODEC.encode(refuse)), answer));
  }

  /** The client's own session never uses a stamp twice. */
  private OptionalInt checksum() {
    return encoded.hasCallersStamp ? OptionalInt.of(WriteChecksum.of(command().write())) : OptionalInt.empty();
  }

  private CompletionStage<KvResult> send(String group, GroupRequest.Kind kind, byte[] bytes) {
    groups = List.of(group);
    GroupRequest sent = requestOf(group, kind, bytes);
    return context.groups().send(sent).thenApply(answer -> resultOf(sent, answer));
  }

  private GroupRequest requestOf(String group, GroupRequest.Kind kind, byte[] bytes) {
    return new GroupRequest(group, kind, bytes, context.limit(), context.waitsForRoom(), GroupReplies::isException);
  }

  private KvResult resultOf(GroupRequest sent, GroupReply answer) {
    return hasOtherCopies && answer instanceof GroupReply.TooLarge ? new KvReply.OutcomeUnknown() : GroupReplies.resultOf(sent, answer);
  }

  private WriteCommand command() {
    return encoded.command.orElseThrow();
  }

  private static GroupRequest.Kind kindOf(KvRequest request) {
    return switch (request) {
      // A full store must still renew and end leases. Otherwise live ones would expire, and locks could not be released.
      case KvRequest.Delete _, KvRequest.KeepAlive _, KvRequest.LeaseWrite _ -> GroupRequest.Kind.RECLAIMING_COMMAND;
      case KvRequest.DeleteRange _ -> GroupRequest.Kind.RECLAIMING_COMMAND;
      case KvRequest.DeleteRangeUpTo deletion -> kindOf(deletion.page());
      case KvRequest.MutateRow row when row.onlyDeletes() -> GroupRequest.Kind.RECLAIMING_COMMAND;
      case KvRequest.Put(var key, var value, KvRequest.Condition.RevisionIs _, _)
          when StoredTable.beginsDrop(key.toString(), value) -> GroupRequest.Kind.RECLAIMING_COMMAND;
      case KvRequest.Write _ -> GroupRequest.Kind.COMMAND;
      case KvRequest.Read read -> switch (read.consistency()) {
        case LINEARIZABLE -> GroupRequest.Kind.QUERY;
        case LEASE -> GroupRequest.Kind.LEASE_QUERY;
        case STALE -> GroupRequest.Kind.STALE_QUERY;
      };
    };
  }
}
