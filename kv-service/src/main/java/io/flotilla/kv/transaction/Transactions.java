package io.flotilla.kv.transaction;

import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.sharding.ShardMap;
import io.flotilla.kv.Contender;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvReply;
import io.flotilla.raft.actor.RaftClock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Runs functions as transactions. If something that a function has read changes before the commit, the function runs again. Thread-safe. */
public final class Transactions {
  private static final Duration LIMIT = Duration.ofSeconds(30);
  /** A longer run waits for its keys with the values that it has. The next one could outlast its turn, again and again. */
  private static final Duration QUICK_RUN = Duration.ofMillis(250);

  private final KvClient store;
  private final ClusterDirectory directory;
  private final RaftClock clock;
  private final Function<CompletionStage<KvReply>, KvReply> await;

  /** {@code await} blocks until a reply has arrived. A simulation waits in virtual time. */
  public Transactions(KvClient store, ClusterDirectory directory, RaftClock clock,
      Function<CompletionStage<KvReply>, KvReply> await) {
    this.store = store;
    this.directory = directory;
    this.clock = clock;
    this.await = await;
  }

  public <T> Outcome<T> run(Function<Transaction, T> function) {
    long startedNanos = clock.nanos();
    Contender contender = store.newContender();
    Optional<Outcome<T>> outcome = Optional.empty();
    try {
      while (outcome.isEmpty() && clock.nanos() - startedNanos < LIMIT.toNanos()) {
        outcome = runOnce(function, contender);
      }
    } finally {
      contender.end();
    }
    return outcome.orElseGet(() -> new Outcome.Unavailable<>(KvReply.Reason.LOCKED));
  }

  /** Empty if the reads were outdated. They may not have fitted together, so a refusal or an exception counts only after they are checked. */
  private <T> Optional<Outcome<T>> runOnce(Function<Transaction, T> function, Contender contender) {
    long startedNanos = clock.nanos();
    ShardMap shards = directory.latest().shards();
    Transaction transaction = new Transaction(store, contender, await, shards);
    T result = null;
    Optional<RuntimeException> thrown = Optional.empty();
    try {
      result = function.apply(transaction);
    } catch (RuntimeException e) {
      thrown = Optional.of(e);
    }
    boolean commits = thrown.isEmpty() && transaction.refusal().isEmpty();
    boolean yields = transaction.failedRead().isEmpty() && transaction.reads() > 0
        && clock.nanos() - startedNanos < QUICK_RUN.toNanos();
    KvReply reply = transaction.failedRead()
        .or(() -> transaction.batch(commits).map(batch -> await.apply(contender.commit(batch, yields))))
        .orElse(new KvReply.BatchApplied(true, List.of()));
    return switch (reply) {
      case KvReply.BatchApplied _ when commits -> Optional.of(new Outcome.Committed<>(result));
      case KvReply.BatchApplied _ -> Optional.of(new Outcome.Refused<>(transaction.refusal().orElseThrow(thrown::orElseThrow)));
      case KvReply.CheckFailed failed when failed.index() < transaction.reads() -> Optional.empty();
      case KvReply.Unavailable(var reason, _) when reason == KvReply.Reason.LOCKED -> Optional.empty();
      case KvReply.Invalid _ when !shards.equals(directory.latest().shards()) -> Optional.empty(); // A scanned shard may have been split.
      case KvReply failure -> Optional.of(outcomeOf(failure));
    };
  }

  private static <T> Outcome<T> outcomeOf(KvReply failure) {
    return switch (failure) {
      case KvReply.Unavailable unavailable -> new Outcome.Unavailable<>(unavailable.reason());
      case KvReply.OutcomeUnknown _ -> new Outcome.OutcomeUnknown<>();
      case KvReply.CheckFailed _ -> new Outcome.Refused<>("a required check does not hold");
      case KvReply.ConditionFailed _ -> new Outcome.Refused<>("an add would pass its bound");
      case KvReply.Conflict(var detail) -> new Outcome.Refused<>(detail);
      case KvReply.Invalid(var detail) -> new Outcome.Refused<>(detail);
      case KvReply other -> new Outcome.Refused<>("the store has refused the transaction: " + other);
    };
  }
}
