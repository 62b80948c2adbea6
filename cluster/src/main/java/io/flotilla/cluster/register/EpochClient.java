package io.flotilla.cluster.register;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.cluster.registry.GroupEntry;
import io.flotilla.cluster.registry.MetaSection;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryClient;
import io.flotilla.cluster.registry.SectionClient;
import io.flotilla.codec.MalformedException;
import io.flotilla.raft.PeerId;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Reads and advances the epoch in {@code meta}. A result is empty if that group has not answered. Thread-safe. */
final class EpochClient {
  private static final Duration LIMIT = Duration.ofSeconds(3);

  private final GroupClient groups;
  private final SectionClient section;

  EpochClient(GroupClient groups) {
    this.groups = groups;
    this.section = new SectionClient(groups, MetaSection.EPOCH, LIMIT);
  }

  CompletionStage<Optional<RegisterEpoch>> read() {
    return send(GroupRequest.Kind.QUERY, new byte[0]);
  }

  /** The epoch that this node's replica has, which may be outdated. Unlike {@link #read}, this lets the group rest. */
  CompletionStage<Optional<RegisterEpoch>> peek() {
    return send(GroupRequest.Kind.STALE_QUERY, new byte[0]);
  }

  /** Whether this node's replica has other data voters than these acceptors. This lets the group rest too. */
  CompletionStage<Boolean> seemsOutdated(RegisterEpoch epoch) {
    return new RegistryClient(groups).readStale(LIMIT).thenApply(read ->
        successorIn(read, epoch).filter(next -> !next.acceptors().equals(epoch.acceptors())).isPresent());
  }

  /** The first request creates the first epoch. So a cluster that uses no registers never sweeps, and no drain waits. */
  CompletionStage<Optional<RegisterEpoch>> readOrCreate() {
    return ifAnswered(read(), epoch -> epoch.exists() ? completedFuture(Optional.of(epoch))
        : ifAnswered(successorOf(epoch), this::advance));
  }

  /** The epoch that would lead from this one to the present data voters of {@code meta}. */
  CompletionStage<Optional<RegisterEpoch>> successorOf(RegisterEpoch epoch) {
    return new RegistryClient(groups).read(LIMIT).thenApply(read -> successorIn(read, epoch));
  }

  private static Optional<RegisterEpoch> successorIn(Optional<Registry> read, RegisterEpoch epoch) {
    return read.map(registry -> registry.groups().get(Registry.META)).map(meta -> epoch.towards(foldersOfDataVoters(meta)));
  }

  private static SortedMap<String, String> foldersOfDataVoters(GroupEntry meta) {
    SortedMap<String, String> folders = new TreeMap<>();
    meta.replicas().forEach((node, replica) -> {
      if (meta.inForce().voters().contains(node) && !PeerId.isWitness(node)) {
        folders.put(node, replica.homeFolderId());
      }
    });
    return folders;
  }

  /** Also empty if another epoch came first. A full group accepts the command, because a drain waits for it. */
  CompletionStage<Optional<RegisterEpoch>> advance(RegisterEpoch next) {
    return send(GroupRequest.Kind.RECLAIMING_COMMAND, EpochMachine.Command.CODEC.encode(new EpochMachine.Advance(next)))
        .thenApply(after -> after.filter(next::equals));
  }

  private CompletionStage<Optional<RegisterEpoch>> send(GroupRequest.Kind kind, byte[] payload) {
    return section.send(kind, payload, EpochClient::decode).thenApply(reply -> reply.flatMap(epoch -> epoch));
  }

  private static Optional<RegisterEpoch> decode(byte[] result) {
    try {
      return Optional.of(RegisterEpoch.CODEC.decode(result));
    } catch (MalformedException _) {
      return Optional.empty(); // A stale query has reached a replica that has not replayed the raise that adds the section.
    }
  }

  /** Takes the next step only if the first one has a result. */
  static <A, B> CompletionStage<Optional<B>> ifAnswered(CompletionStage<Optional<A>> first,
      Function<A, CompletionStage<Optional<B>>> next) {
    return first.thenCompose(result -> result.map(next).orElseGet(() -> completedFuture(Optional.empty())));
  }
}
