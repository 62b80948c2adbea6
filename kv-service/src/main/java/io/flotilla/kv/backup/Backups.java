package io.flotilla.kv.backup;

import io.flotilla.cluster.client.ClientTime;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.kv.BackupCommand;
import io.flotilla.kv.BackupState;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** Begins backups, from any node. Thread-safe. */
public final class Backups {
  private static final int ATTEMPTS = 5;
  private static final Duration PAUSE = Duration.ofSeconds(2);
  /** Otherwise two backups that began together could hold a part of the groups each, in every attempt. */
  private static final int JITTER_MILLIS = 200;

  private final BackupClient client;
  private final ClientTime time;
  private final Supplier<RandomGenerator> randoms;

  public Backups(GroupClient groups, ClientTime time, Supplier<RandomGenerator> randoms) {
    this.client = new BackupClient(groups, time);
    this.time = time;
    this.randoms = randoms;
  }

  /**
   * Fixes a moment in all groups. The caller must {@link Backup#end} the result.
   *
   * @param owner replaces an unfinished backup with the same owner. One with another owner is a conflict
   */
  public CompletionStage<Answer<Backup>> begin(UUID owner) {
    return begin(owner, 1);
  }

  /** Stops no writes unless all groups answer. Otherwise each attempt would make the clients of the other groups wait. */
  private CompletionStage<Answer<Backup>> begin(UUID owner, int number) {
    return Answer.after(client.survey(), found -> attempt(found.states(), owner).thenCompose(answer ->
        answer instanceof Answer.Unavailable && number < ATTEMPTS
            ? time.after(pause()).thenCompose(_ -> begin(owner, number + 1)) : answer.now()));
  }

  private CompletionStage<Answer<Backup>> attempt(States states, UUID owner) {
    return obstacleIn(states, owner).map(Answer::now)
        .orElseGet(() -> Answer.after(endEarlier(states), _ -> new Attempt(client, time, states.groups(), newId()).run(owner)));
  }

  /** Ends what earlier attempts of the same owner have left. */
  private CompletionStage<Answer<States>> endEarlier(States states) {
    States held = states.where(state -> state.hold().isPresent());
    return client.tell(held.groups(), group -> new BackupCommand.EndBackup(held.holdOf(group).id()), BackupClient.LIMIT);
  }

  private static Optional<Answer<Backup>> obstacleIn(States states, UUID owner) {
    if (states.any(BackupState::isClosed)) {
      return Optional.of(new Answer.Conflict<>("a restore is in progress"));
    }
    if (states.any(state -> state.hold().filter(hold -> !hold.owner().equals(owner)).isPresent())) {
      return Optional.of(
          new Answer.Conflict<>("another backup is in progress; if its reader has died, it ends within a minute"));
    }
    return states.first(state -> state.contents().hasOverdueVote())
        .map("a transaction in the group %s is undecided; see: flotilla transactions"::formatted)
        .map(Answer.Unavailable::new);
  }

  private UUID newId() {
    RandomGenerator random = randoms.get();
    return new UUID(random.nextLong(), random.nextLong());
  }

  private Duration pause() {
    return PAUSE.plusMillis(randoms.get().nextInt(JITTER_MILLIS));
  }
}
