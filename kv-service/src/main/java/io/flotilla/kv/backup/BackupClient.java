package io.flotilla.kv.backup;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.client.ClientTime;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.client.GroupReply;
import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.cluster.client.GroupRequest.Kind;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryClient;
import io.flotilla.kv.BackupQuery;
import io.flotilla.kv.BackupState;
import io.flotilla.kv.KvCommand;
import io.flotilla.kv.KvQuery;
import io.flotilla.kv.RestoreCommand;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Sends the commands and queries of backups and restores to groups. Thread-safe. */
final class BackupClient {
  /** Long enough for an election. */
  static final Duration LIMIT = Duration.ofSeconds(5);
  private static final Duration PAGE_LIMIT = Duration.ofSeconds(20);
  private static final byte[] GET_STATE = KvQuery.CODEC.encode(new BackupQuery.GetBackupState());

  /** The registry, and the states of the groups that have shards. Other groups need not answer. */
  record Found(Registry registry, States states) {}

  private final GroupClient groups;
  private final ClientTime time;

  BackupClient(GroupClient groups, ClientTime time) {
    this.groups = groups;
    this.time = time;
  }

  CompletionStage<Answer<Found>> survey() {
    return Answer.after(registry(), this::survey);
  }

  private CompletionStage<Answer<Found>> survey(Registry registry) {
    List<String> used = registry.groups().keySet().stream().filter(registry.shards()::uses).toList();
    return Answer.after(ask(used, LIMIT), states -> new Answer.Done<>(new Found(registry, states)).now());
  }

  CompletionStage<Answer<Registry>> registry() {
    return ofMeta(new RegistryClient(groups).read(LIMIT));
  }

  static <T> CompletionStage<Answer<T>> ofMeta(CompletionStage<Optional<T>> reply) {
    return reply.thenApply(known -> known.<Answer<T>>map(Answer.Done::new).orElseGet(() -> silent(Registry.META)));
  }

  CompletionStage<Answer<States>> ask(Collection<String> groupIds, Duration limit) {
    return sendAll(groupIds, group -> new GroupRequest(group, Kind.LEADER_QUERY, GET_STATE, limit, true));
  }

  /** Repeats the command while groups wait for near-caches. The repetitions also keep new holds away. */
  CompletionStage<Answer<States>> close(Collection<String> groupIds, RestoreCommand.CloseForRestore command) {
    return close(groupIds, command, time.nanos() + LIMIT.toNanos());
  }

  private CompletionStage<Answer<States>> close(Collection<String> groupIds, KvCommand command, long untilNanos) {
    return Answer.after(tell(groupIds, command, LIMIT), states ->
        states.any(state -> !state.isClosed() && state.contents().hasCacheHolds()) && time.nanos() < untilNanos
            ? time.after(ClientTime.RETRY_PAUSE).thenCompose(_ -> close(groupIds, command, untilNanos))
            : new Answer.Done<>(states).now());
  }

  CompletionStage<Answer<States>> tell(Collection<String> groupIds, KvCommand command, Duration limit) {
    return tell(groupIds, _ -> command, limit);
  }

  /** A full group accepts these commands too. Otherwise a full store could not be backed up. */
  CompletionStage<Answer<States>> tell(Collection<String> groupIds, Function<String, KvCommand> commands, Duration limit) {
    return sendAll(groupIds,
        group -> new GroupRequest(group, Kind.RECLAIMING_COMMAND, KvCommand.CODEC.encode(commands.apply(group)), limit, true));
  }

  private CompletionStage<Answer<States>> sendAll(Collection<String> groupIds, Function<String, GroupRequest> request) {
    return Asks.gather(groupIds.stream().map(group -> groups.send(request.apply(group))
        .thenApply(reply -> Map.entry(group, stateIn(group, reply))))).thenApply(BackupClient::united);
  }

  private static Answer<States> united(List<Map.Entry<String, Answer<BackupState>>> replies) {
    SortedMap<String, BackupState> states = new TreeMap<>();
    for (Map.Entry<String, Answer<BackupState>> reply : replies) {
      if (!(reply.getValue() instanceof Answer.Done<BackupState>(var state))) {
        return silent(reply.getKey());
      }
      states.put(reply.getKey(), state);
    }
    return new Answer.Done<>(new States(states));
  }

  CompletionStage<Answer<BackupState>> load(String group, RestoreCommand.LoadKeys keys) {
    return groups.send(new GroupRequest(group, Kind.COMMAND, KvCommand.CODEC.encode(keys), PAGE_LIMIT, true))
        .thenApply(reply -> stateIn(group, reply));
  }

  private static Answer<BackupState> stateIn(String group, GroupReply reply) {
    return switch (reply) {
      case GroupReply.Answered(var result) -> new Answer.Done<>(BackupState.CODEC.decodeTrusted(result));
      case GroupReply.NotApplied(var reason) when reason == GroupReply.Reason.STATE_FULL ->
          new Answer.Conflict<>("the group %s is full; restart its nodes with a larger heap".formatted(group));
      case GroupReply.NotApplied(var reason) when reason == GroupReply.Reason.DISKS_FULL ->
          new Answer.Conflict<>("the disks of the group %s are full".formatted(group));
      case GroupReply.TooLarge(var maxBytes) -> new Answer.Conflict<>(
          "the group %s accepts commands of at most %d bytes; raise flotilla.raft.max-command-size".formatted(group, maxBytes));
      case GroupReply.NotApplied _, GroupReply.OutcomeUnknown _, GroupReply.Failed _ -> silent(group);
    };
  }

  CompletionStage<Answer<BackupQuery.Page>> read(String group, BackupQuery.ReadCut query) {
    return groups.send(new GroupRequest(group, Kind.LEADER_QUERY, KvQuery.CODEC.encode(query), PAGE_LIMIT, true))
        .thenApply(reply -> reply instanceof GroupReply.Answered(var result)
            ? new Answer.Done<>(BackupQuery.Page.CODEC.decodeTrusted(result)) : silent(group));
  }

  private static <T> Answer<T> silent(String group) {
    return new Answer.Unavailable<>("the group %s does not reply in time; it may have no majority".formatted(group));
  }
}
