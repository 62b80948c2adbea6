package io.flotilla.cluster.machines;

import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.ClusterView;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.client.GroupReply;
import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.cluster.machines.MachineCommand.Guarded;
import io.flotilla.cluster.machines.MachineCommand.Stamped;
import io.flotilla.cluster.registry.GroupKinds;
import java.time.Duration;
import java.util.NavigableSet;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletionStage;

/** Sends commands and queries to the group of a {@link SessionMachine}. Results complete on the router's thread. Thread-safe. */
public final class MachineClient {
  /** How a command or a query has ended. */
  public sealed interface Result {
    record Replied(byte[] reply) implements Result {}

    /** The machine has run, but its reply is lost. */
    record ReplyTooLarge(String detail) implements Result {}

    record Thrown(String detail) implements Result {}

    /** {@code isFull}: the group's state, its sessions or its disks have reached their limit. */
    record NotApplied(String detail, boolean isFull, boolean isOverloaded) implements Result {
      public NotApplied(String detail) {
        this(detail, false, false);
      }
    }

    /** Not applied, and the same holds for each repetition. */
    record TooLarge(String detail) implements Result {}

    /** Not applied, and neither was any earlier call that needed this version of the machine. */
    record VersionTooLow(String detail) implements Result {}

    /** Not applied, because another command had this stamp. */
    record StampReused(String detail) implements Result {}

    record Unknown(String detail) implements Result {}
  }

  private final String name;
  private final String groupId;
  private final GroupClient groups;
  private final ClusterDirectory directory;
  private final UUID sessionId;
  private final OptionalLong maxSessionBytes;
  private final NavigableSet<Long> outstanding = new TreeSet<>();
  private long nextSequence;

  public MachineClient(String name, GroupClient groups, ClusterDirectory directory, UUID sessionId) {
    this(name, groups, directory, sessionId, OptionalLong.empty());
  }

  /** With {@code maxSessionBytes}, it protects an application's group from late commands, and from too many sessions of callers. */
  public MachineClient(String name, GroupClient groups, ClusterDirectory directory, UUID sessionId, OptionalLong maxSessionBytes) {
    this.name = name;
    this.groupId = GroupKinds.firstGroupOf(name);
    this.groups = groups;
    this.directory = directory;
    this.sessionId = sessionId;
    this.maxSessionBytes = maxSessionBytes;
  }

  /** Repeats the command in this client's own session until it has a result, or until the time limit. */
  public CompletionStage<Result> propose(byte[] command, Duration limit) {
    return propose(GroupRequest.Kind.COMMAND, command, limit);
  }

  private CompletionStage<Result> propose(GroupRequest.Kind kind, byte[] command, Duration limit) {
    Stamped stamped = stamp(command);
    return send(kind, stamped, Long.MAX_VALUE, limit).whenComplete((_, _) -> settle(stamped.sequence()));
  }

  /**
   * The same in the caller's session, which has one command at a time. So the caller can repeat the command on any node.
   * {@link Result.NotApplied} says nothing about other calls with this stamp.
   */
  public CompletionStage<Result> propose(UUID session, long sequence, byte[] command, Duration limit) {
    Stamped stamped = new Stamped(session, sequence, sequence, command);
    return send(GroupRequest.Kind.COMMAND, stamped, maxSessionBytes.orElse(Long.MAX_VALUE), limit);
  }

  /** Like {@link #propose(byte[], Duration)}, for a command that a full group still accepts. */
  public CompletionStage<Result> proposeReclaiming(byte[] command, Duration limit) {
    return propose(GroupRequest.Kind.RECLAIMING_COMMAND, command, limit);
  }

  /** A linearizable query. It waits while the machine answers "not yet". */
  public CompletionStage<Result> query(byte[] query, Duration limit) {
    return send(GroupRequest.Kind.LONG_QUERY, SessionMachine.wrapQuery(query), limit);
  }

  /** For a query that the machine always answers. The router then limits the memory of the answers in progress. */
  public CompletionStage<Result> queryNow(byte[] query, Duration limit) {
    return send(GroupRequest.Kind.QUERY, SessionMachine.wrapQuery(query), limit);
  }

  /** The same for state that a follower loses when it installs a snapshot. */
  public CompletionStage<Result> queryLeader(byte[] query, Duration limit) {
    return send(GroupRequest.Kind.LEADER_QUERY, SessionMachine.wrapQuery(query), limit);
  }

  private synchronized Stamped stamp(byte[] command) {
    long sequence = nextSequence++;
    outstanding.add(sequence);
    return new Stamped(sessionId, sequence, outstanding.first(), command);
  }

  private synchronized void settle(long sequence) {
    outstanding.remove(sequence);
  }

  private CompletionStage<Result> send(GroupRequest.Kind kind, Stamped command, long sessionLimitBytes, Duration limit) {
    MachineCommand sent = maxSessionBytes.isPresent() ? new Guarded(viewVersion(), sessionLimitBytes, command) : command;
    return send(kind, MachineCommand.CODEC.encode(sent), limit);
  }

  /** A node that has not seen the group in the registry accepts any generation. */
  private long viewVersion() {
    ClusterView view = directory.latest();
    return view.version() > 0 && view.members().containsKey(groupId) ? view.version() : Long.MAX_VALUE;
  }

  private CompletionStage<Result> send(GroupRequest.Kind kind, byte[] payload, Duration limit) {
    return groups.send(requestOf(kind, payload, limit)).thenApply(reply -> resultOf(reply, payload, limit));
  }

  private GroupRequest requestOf(GroupRequest.Kind kind, byte[] payload, Duration limit) {
    return new GroupRequest(groupId, kind, payload, limit, false, MachineSessions::isException);
  }

  Result resultOf(GroupReply reply, byte[] payload, Duration limit) {
    return switch (reply) {
      case GroupReply.Answered(var bytes) -> resultOf(MachineReply.CODEC.decodeTrusted(bytes));
      case GroupReply.NotApplied(var reason) -> new Result.NotApplied(describe(reason, limit),
          reason == GroupReply.Reason.STATE_FULL || reason == GroupReply.Reason.DISKS_FULL, reason == GroupReply.Reason.OVERLOADED);
      case GroupReply.TooLarge(var maxBytes) -> new Result.TooLarge(
          "the request to %s has %d bytes with its header, and must have at most %d".formatted(name, payload.length, maxBytes));
      case GroupReply.Failed _ -> new Result.Thrown("%s has failed; the log of its leader has the reason".formatted(groupId));
      case GroupReply.OutcomeUnknown _ -> new Result.Unknown(
          "%s did not reply within %d ms; the command may have been applied".formatted(groupId, limit.toMillis()));
    };
  }

  private Result resultOf(MachineReply reply) {
    return switch (reply) {
      case MachineReply.Returned(var bytes) -> new Result.Replied(bytes);
      case MachineReply.Oversized(var sizeBytes) -> new Result.ReplyTooLarge(
          "%s has returned %d bytes, and a reply must have at most %d".formatted(name, sizeBytes, SessionMachine.MAX_REPLY_BYTES));
      case MachineReply.Threw(var exception) -> new Result.Thrown("%s threw %s".formatted(name, exception));
      case MachineReply.Superseded _ -> new Result.Unknown(
          "%s has applied a later command of this session, and no longer knows the outcome of this one".formatted(name));
      case MachineReply.StampReused _ -> new Result.StampReused(
          "%s has applied another command with this stamp; send this one with a higher sequence number".formatted(name));
      case MachineReply.SessionsFull _ -> new Result.NotApplied(
          "the sessions of %s take all of their %d bytes; reuse a session, or wait until old ones end"
              .formatted(groupId, maxSessionBytes.orElseThrow()), true, false);
      case MachineReply.OtherGeneration _ -> new Result.Unknown(
          "%s was removed and created again; the command may have been applied to the former group".formatted(groupId));
      case MachineReply.VersionTooLow(var version, var needed) -> new Result.VersionTooLow(
          "%s is at version %d, and the call needs version %d; %s".formatted(name, version, needed, howToRaise()));
      case MachineReply.LostVersion _ -> new Result.Unknown(
          "%s no longer has the version that the command needs; another copy of it may be applied".formatted(groupId));
      case MachineReply.Malformed _ -> new Result.NotApplied("the leader of %s cannot read the command".formatted(groupId));
    };
  }

  private String howToRaise() {
    return "all nodes with a replica of %s must run with that version".formatted(groupId);
  }

  private String describe(GroupReply.Reason reason, Duration limit) {
    return switch (reason) {
      case NO_LEADER -> directory.latest().members().containsKey(groupId) ? groupId + " has no leader"
          : "this node knows no group %s; a node that has the machine %s creates it once it is ready".formatted(groupId, name);
      case OVERLOADED -> groupId + " is overloaded: too many requests in progress";
      case STATE_FULL -> groupId + " is full: its leader has reached flotilla.raft.max-state-size";
      case DISKS_FULL -> "the disks of %s are full".formatted(groupId);
      case TIMED_OUT -> "%s had no response within %d ms".formatted(name, limit.toMillis());
    };
  }
}
