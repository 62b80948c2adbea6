package io.flotilla.cluster.client;

import io.flotilla.cluster.client.GroupRequest.Kind;
import io.flotilla.codec.Level;
import io.flotilla.raft.machine.LevelProtocol;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Reads and raises the levels of groups. Each result is the group's level, or empty if it did not reply. Thread-safe. */
public final class LevelClient {
  private static final Duration LIMIT = Duration.ofSeconds(3);

  private final GroupClient groups;

  public LevelClient(GroupClient groups) {
    this.groups = groups;
  }

  public CompletionStage<Optional<Integer>> read(String groupId) {
    return send(groupId, Kind.QUERY, LevelProtocol.query());
  }

  /** Raises the group if it is below the level. The group {@code meta} must have reached that level already. */
  public CompletionStage<Optional<Integer>> raise(String groupId, int level) {
    return read(groupId).thenCompose(current -> current.filter(known -> known < level).isPresent()
        ? raise(groupId, level, Optional.empty()) : CompletableFuture.completedFuture(current));
  }

  /** Raises the group, unless its state machine has an answer to the query. */
  public CompletionStage<Optional<Integer>> raiseUnless(String groupId, int level, byte[] query) {
    return raise(groupId, level, Optional.of(query));
  }

  /** Commits an entry that changes nothing. Not below the floor, where a replica may run a program that does not know it. */
  public CompletionStage<Optional<Integer>> touch(String groupId) {
    return read(groupId).thenCompose(current -> current.filter(known -> known >= Level.FLOOR)
        .map(known -> raise(groupId, known, Optional.empty())).orElseGet(() -> CompletableFuture.completedFuture(current)));
  }

  /** A full group must accept the command too. Otherwise it would hold up the upgrade of the whole cluster. */
  private CompletionStage<Optional<Integer>> raise(String groupId, int level, Optional<byte[]> unless) {
    return send(groupId, Kind.RECLAIMING_COMMAND, LevelProtocol.raise(level, unless));
  }

  private CompletionStage<Optional<Integer>> send(String groupId, Kind kind, byte[] payload) {
    return groups.send(new GroupRequest(groupId, kind, payload, LIMIT, true)).thenApply(reply ->
        reply instanceof GroupReply.Answered(var result) ? Optional.of(LevelProtocol.levelIn(result)) : Optional.empty());
  }
}
