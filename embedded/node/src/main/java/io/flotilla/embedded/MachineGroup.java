package io.flotilla.embedded;

import io.flotilla.cluster.machines.MachineClient;
import io.flotilla.cluster.machines.MachineClient.Result;
import io.flotilla.cluster.machines.MachineService;
import io.flotilla.embedded.MachineException.Outcome;
import io.flotilla.kv.SessionStamp;
import io.flotilla.kv.call.OpenCalls;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * The replicas of one of the application's state machines. Commands, queries and replies may be any bytes. Thread-safe.
 *
 * <p>Each result completes within the timeout: with the machine's reply, or with a {@link MachineException}. It completes on a
 * virtual thread, so callbacks may block. Commands that are in progress at the same time are applied in any order.
 */
public final class MachineGroup {
  static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);

  /** Sessions last an hour, so the copies of a command must end well before that. */
  private static final Duration MAX_TIMEOUT = Duration.ofMinutes(10);
  private static final Result NOT_SENT = new Result.NotApplied("the node has stopped");
  private static final Result CUT_OFF = new Result.Unknown("the node has stopped; the command may have been applied");

  private final MachineService machines;
  private final String name;
  private final int minVersion;
  private final MachineClient client;
  private final OpenCalls calls;
  private final Executor callbacks;
  /** Adds the machine's last failure to the reason why a call has no reply. */
  private final UnaryOperator<String> explain;
  private final Duration timeout;

  MachineGroup(MachineService machines, String name, int minVersion, OpenCalls calls, Executor callbacks,
      UnaryOperator<String> explain, Duration timeout) {
    this.machines = machines;
    this.name = name;
    this.minVersion = minVersion;
    this.client = machines.client(name, minVersion);
    this.calls = calls;
    this.callbacks = callbacks;
    this.explain = explain;
    this.timeout = timeout;
  }

  /** The same group with another timeout than 30 seconds. It must be positive, and at most ten minutes. */
  public MachineGroup withTimeout(Duration timeout) {
    if (!timeout.isPositive() || timeout.compareTo(MAX_TIMEOUT) > 0) {
      throw new IllegalArgumentException("timeout = %s: must be positive, and at most 10 minutes".formatted(timeout));
    }
    return new MachineGroup(machines, name, minVersion, calls, callbacks, explain, timeout);
  }

  /**
   * The same group for commands and queries that need this version of the machine, which must be at least 1. While the group
   * is below it, they fail with {@code NOT_APPLIED}, and their stamps stay unused.
   */
  public MachineGroup withMinVersion(int version) {
    return new MachineGroup(machines, name, version, calls, callbacks, explain, timeout);
  }

  /** The group's version of the machine. It begins at 1, and rises once all replicas have the code of a later one. */
  public CompletableFuture<Integer> version() {
    return awaitVersion(MachineService.FIRST_VERSION);
  }

  /** Returns the group's version once that is at least this one. Fails with {@code NOT_APPLIED} if the time is up. */
  public CompletableFuture<Integer> awaitVersion(int version) {
    int wanted = MachineService.checkedVersion(name, version);
    return call(() -> machines.awaitVersion(name, wanted, timeout), NOT_SENT, NOT_SENT)
        .thenApply(reply -> ByteBuffer.wrap(reply).getInt());
  }

  /** Applies the command on all replicas. The node repeats it if a leader fails, and it is still applied only once. */
  public CompletableFuture<byte[]> propose(byte[] command) {
    Objects.requireNonNull(command, "command");
    return call(() -> client.propose(command, timeout), NOT_SENT, CUT_OFF);
  }

  /**
   * The same with the caller's stamp. For an hour, a call with the same stamp on any node returns the first reply, and applies
   * nothing. So the caller can repeat a command whose outcome is unknown. A refusal is {@code UNKNOWN} too, because an earlier call
   * may have been applied. Only a command that is too large, needs a higher version, or differs from the first one with this
   * stamp is {@code NOT_APPLIED}.
   *
   * @param stamp a session has one command at a time, and each new one has a higher sequence number. A new session is refused
   *     with {@link MachineException#isFull} while the sessions take a quarter of {@code flotilla.raft.max-state-size}
   */
  public CompletableFuture<byte[]> propose(byte[] command, SessionStamp stamp) {
    Objects.requireNonNull(command, "command");
    return call(() -> client.propose(stamp.sessionId(), stamp.sequence(), command, timeout), CUT_OFF, CUT_OFF, this::stampedReplyIn);
  }

  /** Asks the leader's machine, which has applied every command that was acknowledged before. Waits while it answers "not yet". */
  public CompletableFuture<byte[]> query(byte[] query) {
    Objects.requireNonNull(query, "query");
    return call(() -> client.query(query, timeout), NOT_SENT, NOT_SENT);
  }

  private CompletableFuture<byte[]> call(Supplier<CompletionStage<Result>> request, Result notSent, Result cutOff) {
    return call(request, notSent, cutOff, this::replyIn);
  }

  private CompletableFuture<byte[]> call(Supplier<CompletionStage<Result>> request, Result notSent, Result cutOff,
      Function<Result, byte[]> reader) {
    return calls.make(request, () -> CompletableFuture.completedFuture(notSent), cutOff)
        .thenApplyAsync(reader, callbacks);
  }

  private byte[] stampedReplyIn(Result result) {
    if (result instanceof Result.NotApplied(var detail, var isFull, _)) {
      throw new MachineException(Outcome.UNKNOWN,
          explain.apply(detail + "; another call with this stamp may have been applied"), isFull);
    }
    return replyIn(result);
  }

  private byte[] replyIn(Result result) {
    return switch (result) {
      case Result.Replied(var reply) -> reply;
      case Result.NotApplied(var detail, var isFull, _) ->
          throw new MachineException(Outcome.NOT_APPLIED, explain.apply(detail), isFull);
      case Result.TooLarge(var detail) -> throw new MachineException(Outcome.NOT_APPLIED, detail);
      case Result.VersionTooLow(var detail) -> throw new MachineException(Outcome.NOT_APPLIED, detail);
      case Result.StampReused(var detail) -> throw new MachineException(Outcome.NOT_APPLIED, detail);
      case Result.Unknown(var detail) -> throw new MachineException(Outcome.UNKNOWN, explain.apply(detail));
      case Result.Thrown(var detail) -> throw new MachineException(Outcome.THROWN, detail);
      case Result.ReplyTooLarge(var detail) -> throw new MachineException(Outcome.REPLY_TOO_LARGE, detail);
    };
  }
}
