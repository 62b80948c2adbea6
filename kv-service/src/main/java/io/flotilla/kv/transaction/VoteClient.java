package io.flotilla.kv.transaction;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.Background;
import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.client.ClientTime;
import io.flotilla.cluster.client.DelayingClient;
import io.flotilla.cluster.client.GroupReply;
import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.codec.RecordCodec;
import io.flotilla.kv.GroupReplies;
import io.flotilla.kv.KvCommand;
import io.flotilla.kv.KvQuery;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvResult;
import io.flotilla.kv.Part;
import io.flotilla.kv.PartialWrites;
import io.flotilla.kv.Vote;
import io.flotilla.kv.VoteCommand;
import io.flotilla.kv.VoteQuery;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Gatherers;

/** Sends the commands of two-phase commit to groups. Thread-safe. */
final class VoteClient {
  private static final long DEADLINE_MILLIS = 10_000;
  private static final Duration FORGET_WINDOW = Duration.ofMillis(250);
  private static final int FORGET_BUNDLE = 5_000;

  /** A group's time, and when this client learned it. */
  private record GroupClock(long generation, long timeMillis, long heardNanos) {}

  private final DelayingClient groups;
  private final ClusterDirectory directory;
  private final ClientTime time;
  private final Duration limit;
  private final Map<String, GroupClock> clocks = new ConcurrentHashMap<>();
  private final Map<String, List<Part>> toForget = new TreeMap<>();

  VoteClient(DelayingClient groups, ClusterDirectory directory, ClientTime time, Duration limit) {
    this.groups = groups;
    this.directory = directory;
    this.time = time;
    this.limit = limit;
  }

  /**
   * Creates a part, with a deadline by the estimated time of the group. A wrong estimate costs an attempt or a little memory. The result is empty if
   * the group does not answer.
   */
  CompletionStage<Optional<Part>> newPart(UUID transaction, String group) {
    // An empty Forget changes nothing, but its reply contains the group's current time. The reply to a query could contain an old time.
    CompletionStage<?> known = clocks.containsKey(group) ? CompletableFuture.completedFuture(null) : tell(group, new VoteCommand.Forget(List.of()));
    return known.thenApply(_ -> Optional.ofNullable(clocks.get(group)).map(clock -> new Part(transaction, group, clock.generation,
        clock.timeMillis + TimeUnit.NANOSECONDS.toMillis(time.nanos() - clock.heardNanos) + DEADLINE_MILLIS)));
  }

  /** A {@code Prepare} that was certainly not applied counts as a no, because it is never sent again. */
  CompletionStage<Optional<Vote>> prepare(VoteCommand.Prepare prepare, OptionalInt checksum) {
    Part part = prepare.part();
    GroupRequest.Kind kind = prepare.batch().onlyReads() ? GroupRequest.Kind.RECLAIMING_COMMAND : GroupRequest.Kind.COMMAND;
    Function<byte[], GroupRequest> requestOf = payload -> new GroupRequest(part.group(), kind, payload, limit, false);
    return PartialWrites.send(prepare, checksum, requestOf.andThen(groups::send)).thenApply(reply -> {
      Optional<Vote> vote = voteOf(part, onReply(part.group(), reply));
      boolean mayBeApplied = reply instanceof GroupReply.Answered || reply instanceof GroupReply.OutcomeUnknown;
      return vote.isPresent() || mayBeApplied ? vote
          : Optional.of(new Vote.No(GroupReplies.resultOf(requestOf.apply(KvCommand.CODEC.encode(prepare)), reply)));
    });
  }

  CompletionStage<List<Optional<Vote>>> recover(List<Part> parts) {
    return tellAll(parts, VoteCommand.Recover::new);
  }

  CompletionStage<?> abort(List<Part> parts, boolean retries) {
    return tellAll(parts, part -> new VoteCommand.Abort(part, retries));
  }

  /** The groups may forget the transaction only once all have committed it. Otherwise a resolver would take a forgotten part for a no. */
  CompletionStage<?> commit(List<Part> parts, KvReply reply) {
    return tellAll(parts, part -> new VoteCommand.Commit(part, reply)).thenAccept(votes -> {
      if (votes.stream().allMatch(Optional::isPresent)) {
        forgetSoon(parts);
      }
    });
  }

  private synchronized void forgetSoon(List<Part> parts) {
    boolean isFirst = toForget.isEmpty();
    parts.forEach(part -> toForget.computeIfAbsent(part.group(), _ -> new ArrayList<>()).add(part));
    if (isFirst) {
      Background.watch("The end of committed transactions", time.after(FORGET_WINDOW).thenRun(this::forget));
    }
  }

  private synchronized void forget() {
    toForget.forEach((group, parts) ->
        parts.stream().gather(Gatherers.windowFixed(FORGET_BUNDLE)).forEach(bundle -> tell(group, new VoteCommand.Forget(bundle))));
    toForget.clear();
  }

  private CompletionStage<List<Optional<Vote>>> tellAll(List<Part> parts, Function<Part, VoteCommand> commandFor) {
    return Asks.gather(parts.stream().map(part -> tell(part.group(), commandFor.apply(part)).thenApply(reply -> voteOf(part, reply))));
  }

  /** A full group must accept these commands. Otherwise its locks would stay forever. */
  private CompletionStage<Optional<Vote.Reply>> tell(String group, VoteCommand command) {
    GroupRequest request = new GroupRequest(group, GroupRequest.Kind.RECLAIMING_COMMAND, KvCommand.CODEC.encode(command), limit, true);
    // The client has its answer before the Commit is sent, and its next request often follows at once.
    return (command instanceof VoteCommand.Commit ? groups.sendSoon(request) : groups.send(request)).thenApply(reply -> onReply(group, reply));
  }

  private Optional<Vote.Reply> onReply(String group, GroupReply reply) {
    Optional<Vote.Reply> answer = answerOf(reply, Vote.Reply.CODEC);
    // Without a clock, the next transaction asks the group first. Otherwise it would lock keys elsewhere while it waits for a dead group.
    answer.ifPresentOrElse(known -> clocks.put(group, new GroupClock(known.generation(), known.timeMillis(), time.nanos())), () -> clocks.remove(group));
    return answer;
  }

  /** Ignores a reply from an earlier group with the same id. A removed group counts as a no, because it closed all its parts first (see {@code Moves}). */
  private Optional<Vote> voteOf(Part part, Optional<Vote.Reply> reply) {
    return isRemoved(part) ? Optional.of(new Vote.No(new KvResult.TryLater()))
        : reply.filter(answer -> answer.generation() >= part.generation()).map(Vote.Reply::vote);
  }

  private boolean isRemoved(Part part) {
    return directory.latest().hasRemoved(part.group(), part.generation());
  }

  /** The result is empty if the group does not answer. */
  <T> CompletionStage<Optional<T>> ask(String group, VoteQuery query, RecordCodec<T> replies) {
    return groups.send(new GroupRequest(group, GroupRequest.Kind.QUERY, KvQuery.CODEC.encode(query), limit, true))
        .thenApply(reply -> answerOf(reply, replies));
  }

  private static <T> Optional<T> answerOf(GroupReply reply, RecordCodec<T> codec) {
    return reply instanceof GroupReply.Answered(var result) ? Optional.of(codec.decodeTrusted(result)) : Optional.empty();
  }
}
