package io.flotilla.kv.backup;

import io.flotilla.cluster.client.ClientTime;
import io.flotilla.kv.BackupCommand;
import io.flotilla.kv.BackupState;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * One attempt to hold all groups at the same time, and to cut them.
 *
 * <p>No key changes in a group between its last reply and its cut. All these intervals overlap, because the first cut is
 * sent after the last reply. No part with writes is prepared then, so each transaction is applied in all groups or in none.
 * Clocks only decide when to give up.
 */
final class Attempt {
  /** Writes wait for at most this time, even if this node dies. */
  private static final Duration HOLD = Duration.ofSeconds(1);

  private final BackupClient client;
  private final ClientTime time;
  private final SortedSet<String> groups;
  private final UUID id;
  private final long untilNanos;

  Attempt(BackupClient client, ClientTime time, SortedSet<String> groups, UUID id) {
    this.client = client;
    this.time = time;
    this.groups = groups;
    this.id = id;
    untilNanos = time.nanos() + HOLD.toNanos();
  }

  /** If it fails, it ends all write freezes. */
  CompletionStage<Answer<Backup>> run(UUID owner) {
    return Answer.after(client.tell(groups, new BackupCommand.HoldWrites(id, owner, HOLD.toMillis()), HOLD), this::onHeld)
        .thenCompose(answer -> answer instanceof Answer.Done ? answer.now()
            : client.tell(groups, new BackupCommand.EndBackup(id), HOLD).thenApply(_ -> answer));
  }

  private CompletionStage<Answer<Backup>> onHeld(States states) {
    Optional<String> notHeld = states.first(state -> state.holdOf(id).isEmpty() || state.isClosed());
    if (notHeld.isPresent()) {
      return failed("the group %s was not held together with the others".formatted(notHeld.get()));
    }
    Optional<String> unfinished = unfinishedIn(states);
    if (unfinished.isEmpty()) {
      return cut(states);
    }
    if (time.nanos() >= untilNanos) {
      return failed(unfinished.get());
    }
    return CompletableFuture.runAsync(() -> { }, time.inAMillisecond())
        .thenCompose(_ -> Answer.after(client.ask(groups, HOLD), this::onHeld));
  }

  /** What had begun before the write freeze, and must end first. */
  private static Optional<String> unfinishedIn(States states) {
    Optional<String> voting = states.first(state -> state.contents().hasPreparedWrites());
    if (voting.isPresent()) {
      return Optional.of("a transaction in the group %s did not end in time".formatted(voting.get()));
    }
    return states.coverAllKeys() ? Optional.empty() : Optional.of("the move of a shard did not end in time");
  }

  private CompletionStage<Answer<Backup>> cut(States held) {
    Backup backup = new Backup(client, time, id, held);
    return Answer.after(backup.keepViews(), states -> states.first(state -> !isCut(state))
        .map(group -> failed("the hold of the group %s expired too early".formatted(group)))
        .orElseGet(new Answer.Done<>(backup)::now));
  }

  private boolean isCut(BackupState state) {
    return state.holdOf(id).filter(BackupState.Hold::isCut).isPresent();
  }

  private static CompletionStage<Answer<Backup>> failed(String reason) {
    return new Answer.Unavailable<Backup>(reason).now();
  }
}
