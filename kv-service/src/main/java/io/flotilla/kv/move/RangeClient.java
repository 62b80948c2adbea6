package io.flotilla.kv.move;

import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.client.GroupReply;
import io.flotilla.cluster.client.GroupReply.Reason;
import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.cluster.client.GroupRequest.Kind;
import io.flotilla.codec.RecordCodec;
import io.flotilla.kv.KvCommand;
import io.flotilla.kv.KvQuery;
import io.flotilla.kv.MoveCommand;
import io.flotilla.kv.MoveQuery;
import io.flotilla.kv.MoveState;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Sends the commands and queries of moves to groups. */
final class RangeClient {
  /** The reply of a group to a command. */
  sealed interface Told {
    record State(MoveState state) implements Told {}

    record NoRoom() implements Told {}

    record NoReply() implements Told {}
  }

  private final GroupClient groups;

  RangeClient(GroupClient groups) {
    this.groups = groups;
  }

  CompletionStage<Told> tell(String group, MoveCommand command, Duration limit) {
    // A full group must still accept each step of a move, because moves free space. It only refuses more records.
    Kind kind = command instanceof MoveCommand.Import ? Kind.COMMAND : Kind.RECLAIMING_COMMAND;
    return groups.send(new GroupRequest(group, kind, KvCommand.CODEC.encode(command), limit, false)).thenApply(reply -> switch (reply) {
      case GroupReply.Answered(var result) -> new Told.State(MoveState.CODEC.decodeTrusted(result));
      case GroupReply.NotApplied(var reason) when reason == Reason.STATE_FULL || reason == Reason.DISKS_FULL -> new Told.NoRoom();
      case GroupReply.NotApplied _, GroupReply.OutcomeUnknown _, GroupReply.TooLarge _, GroupReply.Failed _ -> new Told.NoReply();
    });
  }

  /** Asks a group. The result is empty if it does not reply in time. */

  <T> CompletionStage<Optional<T>> ask(String group, MoveQuery query, RecordCodec<T> replies, Duration limit) {
    return ask(group, Kind.QUERY, query, replies, limit);
  }

  <T> CompletionStage<Optional<T>> ask(String group, Kind kind, MoveQuery query, RecordCodec<T> replies, Duration limit) {
    return groups.send(new GroupRequest(group, kind, KvQuery.CODEC.encode(query), limit, true))
        .thenApply(reply -> reply instanceof GroupReply.Answered(var result) ? Optional.of(replies.decodeTrusted(result)) : Optional.empty());
  }
}
