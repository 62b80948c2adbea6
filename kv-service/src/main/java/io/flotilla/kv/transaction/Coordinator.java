package io.flotilla.kv.transaction;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.Background;
import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.client.ClientTime;
import io.flotilla.cluster.client.DelayingClient;
import io.flotilla.kv.Claim;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.KvResult;
import io.flotilla.kv.Part;
import io.flotilla.kv.Vote;
import io.flotilla.kv.VoteCommand;
import io.flotilla.kv.VoteQuery;
import io.flotilla.kv.WriteCommand;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Makes one attempt to execute a batch whose keys are in several groups. Thread-safe. */
public final class Coordinator {
  private static final KvResult NO_LEADER = new KvReply.Unavailable(KvReply.Reason.NO_LEADER);

  private final VoteClient votes;

  /** Each request to a group may take up to {@code limit}. */
  public Coordinator(DelayingClient groups, ClusterDirectory directory, ClientTime time, Duration limit) {
    votes = new VoteClient(groups, directory, time, limit);
  }

  /**
   * Runs two-phase commit, and answers after the first phase.
   *
   * @param transaction must be new in each attempt
   * @param checksum of the write, if another write may have the same stamp
   * @return a reply, or a reason to repeat the write with the same stamp. A no vote does not prove that the write failed, because a forgotten
   *     committed part also votes no. The next attempt then finds the stored reply in the session
   */
  public CompletionStage<KvResult> commit(UUID transaction, WriteCommand write, OptionalInt checksum, List<Share> shares, Claim claim) {
    return Asks.gather(shares.stream().map(share -> votes.newPart(transaction, share.group()))).thenCompose(known -> {
      List<Part> parts = known.stream().flatMap(Optional::stream).toList();
      if (parts.size() < shares.size()) {
        return CompletableFuture.completedFuture(NO_LEADER);
      }
      return Asks.gather(IntStream.range(0, parts.size()).mapToObj(i -> votes.prepare(
          new VoteCommand.Prepare(parts.get(i), parts, claim, write.with(shares.get(i).batch()), shares.get(i).positions()), checksum)))
          .thenCompose(all -> finish(parts, all));
    });
  }

  private CompletionStage<KvResult> finish(List<Part> parts, List<Optional<Vote>> all) {
    return switch (Decision.of(all)) {
      case Decision.Commit(var reply) -> {
        Background.watch("The second phase of a transaction", votes.commit(parts, reply));
        yield CompletableFuture.completedFuture(reply);
      }
      case Decision.Abort(var cause) -> votes.abort(
          IntStream.range(0, parts.size()).filter(i -> all.get(i).orElse(null) instanceof Vote.Yes).mapToObj(parts::get).toList(),
          cause instanceof KvResult.Busy).thenApply(_ -> cause);
      case Decision.Unknown _ -> CompletableFuture.completedFuture(new KvReply.OutcomeUnknown());
    };
  }

  /**
   * Reads without locks and without writing to a log. If nothing has changed between two rounds, all values were true together between them. With
   * one round, the reader could see one group before a transaction and another group after it.
   */
  public CompletionStage<KvResult> read(List<Share> shares, long maxBytes) {
    return readAll(shares, maxBytes, _ -> Optional.empty()).thenCompose(first -> decide(first) instanceof Decision.Commit
        ? readAll(shares, maxBytes, i -> first.get(i).map(Vote.Reply::revision)) : CompletableFuture.completedFuture(first))
        .thenApply(last -> switch (decide(last)) {
          case Decision.Commit(var reply) -> reply;
          case Decision.Abort(var cause) -> cause;
          case Decision.Unknown _ -> NO_LEADER;
        });
  }

  private CompletionStage<List<Optional<Vote.Reply>>> readAll(List<Share> shares, long maxBytes, IntFunction<Optional<Long>> unchangedAfter) {
    return Asks.gather(IntStream.range(0, shares.size()).mapToObj(i -> votes.ask(shares.get(i).group(), new VoteQuery.ReadPart(
        new KvRequest.ReadingBatch(shares.get(i).batch(), maxBytes), shares.get(i).positions(), unchangedAfter.apply(i)), Vote.Reply.CODEC)));
  }

  private static Decision decide(List<Optional<Vote.Reply>> replies) {
    return Decision.of(replies.stream().map(reply -> reply.map(Vote.Reply::vote)).toList());
  }
}
