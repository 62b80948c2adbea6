package io.flotilla.simulation.theatre;

import io.flotilla.cluster.registry.MetaSection;
import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.cluster.registry.RegistryInput;
import io.flotilla.codec.MalformedException;
import io.flotilla.codec.RecordCodec;
import io.flotilla.kv.KvCommand;
import io.flotilla.kv.KvQuery;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.MoveCommand;
import io.flotilla.kv.VoteCommand;
import io.flotilla.kv.WriteCommand;
import io.flotilla.raft.LogEntry;
import io.flotilla.raft.Membership;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.machine.CheckEntry;
import io.flotilla.raft.machine.LevelProtocol;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Says what an entry, a command or a query is for. Raft sees only their bytes. */
final class Payloads {
  /** By the first byte of a payload. */
  private static final Map<Byte, String> SECTIONS = Map.of(LevelProtocol.query()[0], "the group's level",
      MetaSection.JOBS.tag(), "the jobs", MetaSection.ACCESS.tag(), "the access list", MetaSection.LAST_CHECKS.tag(), "the last checks");

  private Payloads() {}

  static String entry(LogEntry entry) {
    return switch (entry) {
      case LogEntry.Command command -> command(command.payload());
      case LogEntry.NoOp _ -> "the first entry of a new leader";
      case LogEntry.Reconfiguration change -> members(change.membership());
    };
  }

  private static String members(Membership members) {
    return "new members: voters " + listed(members.voters())
        + (members.outgoing().isEmpty() ? "" : ", jointly with " + listed(members.outgoing()))
        + (members.learners().isEmpty() ? "" : ", learners " + listed(members.learners()));
  }

  private static String listed(Collection<PeerId> peers) {
    return peers.stream().map(PeerId::node).collect(Collectors.joining(" "));
  }

  static String command(byte[] payload) {
    if (CheckEntry.isCommand(payload)) {
      return "hash the state for a consistency check";
    }
    return sectionOf(payload).map(section -> "change " + section)
        .or(() -> decode(KvCommand.CODEC, payload)).or(() -> decode(RegistryInput.CODEC, payload))
        .orElseGet(() -> "a command of " + Words.size(payload.length));
  }

  static String query(byte[] payload) {
    return sectionOf(payload).map(section -> "get " + section).or(() -> decode(KvQuery.CODEC, payload))
        .orElse("get the state");
  }

  private static Optional<String> sectionOf(byte[] payload) {
    return payload.length == 0 ? Optional.empty() : Optional.ofNullable(SECTIONS.get(payload[0]));
  }

  private static Optional<String> decode(RecordCodec<?> codec, byte[] payload) {
    try {
      return Optional.of(describe(codec.decode(payload)));
    } catch (MalformedException _) {
      return Optional.empty(); // It belongs to another state machine.
    }
  }

  private static String describe(Object decoded) {
    return switch (decoded) {
      case WriteCommand command -> describe(command.write());
      case KvCommand.ClaimedWrite claimed -> describe(claimed.write());
      case KvCommand.ClaimedRead claimed -> describe(claimed.read());
      case KvRequest.Put put -> "put %s = %s".formatted(put.key(), Words.quoted(put.value()));
      case KvRequest.Append append -> "append %s to %s".formatted(Words.quoted(append.suffix()), append.key());
      case KvRequest.Add add -> "add %d to %s".formatted(add.by(), add.key());
      case KvRequest.Delete delete -> "delete " + delete.key();
      case KvRequest.DeleteRange deletion -> "delete the keys in " + deletion.range();
      case KvRequest.Get get -> "get " + get.key();
      case KvRequest.Batch batch when batch.operations().size() == 1 -> describe(batch.operations().getFirst());
      case KvRequest.Batch batch -> "a batch of %d operations".formatted(batch.operations().size());
      case RegistryCommand.Planned planned when planned.commands().size() == 1 -> describe(planned.commands().getFirst());
      case RegistryCommand.Planned planned -> "%d steps of the planner".formatted(planned.commands().size());
      case VoteCommand step -> "step of a transaction: " + Words.nameOf(step);
      case MoveCommand step -> "step of a shard's move: " + Words.nameOf(step);
      case RegistryCommand.Found _ -> "found the cluster";
      default -> Words.summary(decoded);
    };
  }
}
