package io.flotilla.kv.transaction;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.Background;
import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.client.ClientTime;
import io.flotilla.cluster.client.DelayingClient;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.kv.Key;
import io.flotilla.kv.Part;
import io.flotilla.kv.VoteQuery;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Finishes transactions whose coordinator has died. Each node has one, and the node's replicas wake it when they have overdue votes. If the
 * coordinator is only slow, it loses an attempt at worst. Thread-safe.
 */
public final class Resolver {
  private static final Duration LIMIT = Duration.ofSeconds(1);
  /** For the second attempt. It outlasts a slow write, or the locks would stay as long as the disks are slow. */
  private static final Duration LONG_LIMIT = Duration.ofSeconds(12);
  private static final long LISTED_AFTER_MILLIS = 1_000;

  /** A transaction that has locked keys for long. {@code waitingFor} are those of its groups that do not answer. */
  public record Undecided(UUID id, long ageMillis, List<Key> keys, List<String> groups, List<String> waitingFor) {}

  /** The votes of the {@code silentGroups} are unknown, and so they are missing in the list. */
  public record Report(List<Undecided> transactions, List<String> silentGroups) {}

  private final VoteClient votes;
  private final VoteClient patientVotes;
  private final ClusterDirectory directory;
  private final Set<UUID> inProgress = ConcurrentHashMap.newKeySet();

  public Resolver(GroupClient groups, ClusterDirectory directory, ClientTime time) {
    this.votes = new VoteClient(new DelayingClient(groups, time), directory, time, LIMIT);
    this.patientVotes = new VoteClient(new DelayingClient(groups, time), directory, time, LONG_LIMIT);
    this.directory = directory;
  }

  /** Tries once to finish the transactions with overdue votes in this group. */
  public void wake(String group) {
    Background.watch("The search for overdue votes in " + group, overdueIn(group).thenAccept(overdue -> overdue.orElse(List.of()).stream()
        .filter(vote -> inProgress.add(vote.transaction()))
        .forEach(vote -> Background.watch("The resolution of transaction " + vote.transaction(),
            resolve(vote.parts(), votes).whenComplete((_, _) -> inProgress.remove(vote.transaction()))))));
  }

  private CompletionStage<?> resolve(List<Part> parts, VoteClient client) {
    return client.recover(parts).thenCompose(all -> {
      CompletionStage<?> finished = switch (Decision.of(all)) {
        case Decision.Commit(var reply) -> client.commit(parts, reply);
        case Decision.Abort _ -> client.abort(parts, false);
        case Decision.Unknown _ -> client == votes ? resolve(parts, patientVotes) : CompletableFuture.completedFuture(null);
      };
      return finished;
    });
  }

  private CompletionStage<Optional<List<VoteQuery.OverdueVote>>> overdueIn(String group) {
    return votes.ask(group, new VoteQuery.ListOverdue(), VoteQuery.Overdue.CODEC).thenApply(reply -> reply.map(VoteQuery.Overdue::votes));
  }

  /** Asks all groups for transactions that have been undecided for over a second. The oldest come first. */
  public CompletionStage<Report> undecided() {
    List<String> all = List.copyOf(directory.latest().shards().byGroup(KeyRange.ALL).keySet());
    return Asks.gather(all.stream().map(this::overdueIn)).thenApply(replies -> {
      List<String> silent = IntStream.range(0, all.size()).filter(i -> replies.get(i).isEmpty()).mapToObj(all::get).toList();
      return new Report(replies.stream().flatMap(Optional::stream).flatMap(List::stream).filter(vote -> !vote.lockedKeys().isEmpty())
          .collect(Collectors.groupingBy(VoteQuery.OverdueVote::transaction)).values().stream().map(parts -> undecided(parts, silent))
          .filter(found -> found.ageMillis > LISTED_AFTER_MILLIS).sorted(Comparator.comparingLong(Undecided::ageMillis).reversed()).toList(), silent);
    });
  }

  private static Undecided undecided(List<VoteQuery.OverdueVote> parts, List<String> silent) {
    List<String> groups = parts.getFirst().parts().stream().map(Part::group).toList();
    return new Undecided(parts.getFirst().transaction(), parts.stream().mapToLong(VoteQuery.OverdueVote::ageMillis).max().orElseThrow(),
        parts.stream().flatMap(part -> part.lockedKeys().stream()).toList(), groups, groups.stream().filter(silent::contains).toList());
  }
}
