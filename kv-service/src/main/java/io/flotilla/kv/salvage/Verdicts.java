package io.flotilla.kv.salvage;

import io.flotilla.kv.Key;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvResult;
import io.flotilla.kv.Part;
import io.flotilla.kv.Vote;
import io.flotilla.kv.store.ReplayedStore;
import io.flotilla.kv.store.ReplayedStore.OpenVote;
import io.flotilla.kv.transaction.Decision;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/** Decides the transactions that still have a prepared part, as a resolver would. */
public final class Verdicts {
  private static final Vote NO = new Vote.No(new KvResult.TryLater());

  /**
   * A transaction that was aborted because a vote is lost. Its client may have been told that it is committed.
   *
   * @param keys those of the parts that are left
   * @param silentGroups the groups whose votes are unknown
   */
  public record Undecided(UUID id, List<Key> keys, List<String> silentGroups) {}

  private final Remains remains;
  private final Map<Part, OpenVote> open = new LinkedHashMap<>();
  private final Map<UUID, KvReply> commits = new HashMap<>();
  private final List<Undecided> undecided = new ArrayList<>();

  Verdicts(Remains remains) {
    this.remains = remains;
    remains.groups().values().forEach(group -> group.votes().forEach(vote -> open.put(vote.part(), vote)));
    Map<UUID, List<Part>> transactions = new LinkedHashMap<>();
    open.values().stream().filter(vote -> vote.vote() instanceof Vote.Yes)
        .forEach(vote -> transactions.put(vote.part().transaction(), vote.parts()));
    transactions.forEach(this::decide);
  }

  public List<Undecided> undecided() {
    return List.copyOf(undecided);
  }

  /** Applies a group's parts of the committed transactions. The other parts have changed no key. */
  void applyTo(ReplayedStore store) {
    store.openVotes().stream().map(OpenVote::part).filter(part -> commits.containsKey(part.transaction()))
        .forEach(part -> store.commit(part, commits.get(part.transaction())));
  }

  private void decide(UUID transaction, List<Part> parts) {
    // A replica that lags may still have a part prepared when the others have committed and forgotten theirs.
    boolean mayLag = parts.stream().filter(open::containsKey).anyMatch(part -> !isComplete(part));
    Function<Part, Optional<Vote>> votes = part -> open.containsKey(part) ? Optional.of(open.get(part).vote())
        : Optional.of(NO).filter(_ -> isComplete(part) && !mayLag);
    switch (Decision.of(parts.stream().map(votes).toList())) {
      case Decision.Commit(var reply) -> commits.put(transaction, reply);
      case Decision.Abort _ -> { }
      case Decision.Unknown _ -> undecided.add(new Undecided(transaction,
          parts.stream().filter(open::containsKey).flatMap(part -> open.get(part).keys().stream()).toList(),
          parts.stream().filter(part -> votes.apply(part).isEmpty()).map(Part::group).toList()));
    }
  }

  /** Whether all entries of the part's group are known. Otherwise a vote or a commit may be in a lost one. */
  private boolean isComplete(Part part) {
    GroupId id = new GroupId(part.group(), part.generation());
    Survivor group = remains.groups().get(id);
    return remains.isRemoved(id) || (group != null && group.election().hasMajority());
  }
}
