package io.flotilla.etcd.gateway;

import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.client.GroupReply;
import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.etcd.store.Bounds;
import io.flotilla.etcd.store.EtcdCommand;
import io.flotilla.etcd.store.EtcdQuery;
import io.flotilla.etcd.store.EtcdQuery.GetState;
import io.flotilla.etcd.store.EtcdReply;
import io.flotilla.etcd.store.EtcdReply.Malformed;
import io.flotilla.etcd.store.EtcdReply.State;
import io.flotilla.etcd.store.Outcome;
import io.flotilla.etcd.wire.Code;
import io.flotilla.etcd.wire.EtcdError;
import io.flotilla.etcd.wire.EtcdException;
import io.flotilla.traffic.Refusal;
import java.time.Duration;
import java.util.concurrent.CompletionStage;

/**
 * Sends commands and queries to the group. A result fails with an {@link EtcdException} if there is no reply, or a
 * refusal. Thread-safe.
 */
public record EtcdGroup(GroupClient groups, Duration limit) {
  /** An application's own state machine may be called etcd, but its name cannot begin like this one. */
  public static final String ID = "flotilla-etcd_1";

  static final EtcdError CLOSED = EtcdError.ofFlotilla(Code.UNAVAILABLE, "an import or a restore is in progress");
  private static final EtcdError TOO_MANY_KEYS = EtcdError.refusal(Code.INVALID_ARGUMENT, Refusal.Kind.LIMIT,
      "a transaction or a lease may cover at most %d keys and %d bytes; use several smaller ones, or compact if most keys are deleted"
          .formatted(Bounds.USUAL.maxKeys(), Bounds.USUAL.maxBytes()));
  private static final EtcdError TOO_MANY_LEASES = EtcdError.refusal(Code.RESOURCE_EXHAUSTED, Refusal.Kind.LIMIT,
      "there may be at most %d leases".formatted(Bounds.USUAL.maxLeases()));
  private static final EtcdError OVERLOADED =
      EtcdError.overloaded("the group has too many requests in progress", "flotilla.raft.max-in-flight-size");
  private static final EtcdError STATE_FULL =
      EtcdError.NO_SPACE.dueTo(Refusal.Kind.LIMIT, "the store has reached its size limit", "flotilla.raft.max-state-size");
  private static final EtcdError DISKS_FULL =
      EtcdError.NO_SPACE.dueTo(Refusal.Kind.LIMIT, "the disks of a majority are full", "flotilla.persistence.disk-reserve");
  private static final EtcdError COMMAND_TOO_LARGE =
      EtcdError.TOO_LARGE.dueTo(Refusal.Kind.LIMIT, "the request is too large for Raft's log", "flotilla.raft.max-command-size");

  /** {@code addsData} is false for a command that a full group must accept. */
  public CompletionStage<EtcdReply> send(EtcdCommand command, boolean addsData) {
    GroupRequest.Kind kind = addsData ? GroupRequest.Kind.COMMAND : GroupRequest.Kind.RECLAIMING_COMMAND;
    return send(kind, EtcdCommand.CODEC.encode(command), false).thenApply(EtcdGroup::unlessRefused);
  }

  public CompletionStage<EtcdReply> ask(EtcdQuery query, GroupRequest.Kind kind) {
    return send(kind, EtcdQuery.CODEC.encode(query), true).thenApply(EtcdGroup::unlessRefused);
  }

  public CompletionStage<State> state(GroupRequest.Kind kind) {
    return ask(new GetState(), kind).thenApply(State.class::cast);
  }

  private CompletionStage<EtcdReply> send(GroupRequest.Kind kind, byte[] payload, boolean waitsForRoom) {
    return groups.send(new GroupRequest(ID, kind, payload, limit, waitsForRoom)).thenApply(reply -> switch (reply) {
      case GroupReply.Answered(byte[] result) -> EtcdReply.CODEC.decodeTrusted(result);
      case GroupReply.NotApplied(var reason) -> throw errorOf(reason).exception();
      case GroupReply.TooLarge _ -> throw COMMAND_TOO_LARGE.exception();
      case GroupReply.Failed _ -> throw EtcdError.BUG.exception();
      case GroupReply.OutcomeUnknown _ -> throw EtcdError.TIMED_OUT.exception();
    });
  }

  static <R extends EtcdReply> R unlessRefused(R reply) {
    if (reply instanceof Malformed(String reason)) {
      throw new IllegalStateException("the group cannot read a request: " + reason);
    }
    if (reply instanceof Outcome.Refused(var reason)) {
      throw errorOf(reason).exception();
    }
    return reply;
  }

  private static EtcdError errorOf(GroupReply.Reason reason) {
    return switch (reason) {
      case NO_LEADER -> EtcdError.NO_LEADER;
      case OVERLOADED -> OVERLOADED;
      case STATE_FULL -> STATE_FULL;
      case DISKS_FULL -> DISKS_FULL;
      case TIMED_OUT -> EtcdError.TIMED_OUT;
    };
  }

  private static EtcdError errorOf(Outcome.Reason reason) {
    return switch (reason) {
      case KEY_NOT_FOUND -> EtcdError.KEY_NOT_FOUND;
      case LEASE_NOT_FOUND -> EtcdError.LEASE_NOT_FOUND;
      case LEASE_EXISTS -> EtcdError.LEASE_EXISTS;
      case COMPACTED -> EtcdError.COMPACTED;
      case FUTURE_REVISION -> EtcdError.FUTURE_REVISION;
      case TOO_MANY_KEYS -> TOO_MANY_KEYS;
      case TOO_MANY_LEASES -> TOO_MANY_LEASES;
      case NOT_PERMITTED -> EtcdError.PERMISSION_DENIED;
      case CLOSED -> CLOSED;
    };
  }
}
