package io.flotilla.etcd.gateway;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.etcd.wire.Code;
import io.flotilla.etcd.wire.EtcdError;
import io.flotilla.etcd.wire.Method;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * One call of a client, from its first request to its end. It sends the responses in their order, and counts the memory
 * that they take.
 */
final class Call {
  /** So small an answer is sent without any waiting or counting. The limit of calls bounds their memory. */
  static final int SMALL_BYTES = 4 * 1024;

  private static final EtcdError TOO_LARGE =
      EtcdError.ofFlotilla(Code.RESOURCE_EXHAUSTED, "the answer would be larger than 2 GiB; ask for pages with a limit");

  final Method method;
  final Metadata metadata;
  final long beganNanos;
  private final Sink sink;
  private final Loop loop;
  private final AnswerMemory memory;
  private final SequencedSet<Consumer<Code>> endActions = new LinkedHashSet<>();
  private CompletionStage<Void> turn = completedFuture(null);
  private long heldBytes;
  private long progressNanos;
  private boolean isEnded;

  Call(Method method, Metadata metadata, Sink sink, Loop loop, AnswerMemory memory) {
    this.method = method;
    this.metadata = metadata;
    this.sink = sink;
    this.loop = loop;
    this.memory = memory;
    beganNanos = loop.nanos();
  }

  // Responses

  /** Sends the only response, and ends the call. */
  CompletionStage<Void> finish(Body body) {
    release(heldBytes);
    hold(body.readyBytes());
    return new Response(body, true).write().thenRun(() -> markEnded(Code.OK));
  }

  /** Sends a response of a stream, after the earlier ones. */
  CompletionStage<Void> send(Body body) {
    return sendIf(() -> true, body);
  }

  /** The same, unless the response is no longer wanted when its turn has come. */
  CompletionStage<Void> sendIf(BooleanSupplier isWanted, Body body) {
    hold(body.readyBytes());
    return inTurn(() -> {
      release(body.readyBytes());
      return isWanted.getAsBoolean() ? write(body) : completedFuture(null);
    });
  }

  /** Runs the step when the earlier ones have ended, and lets later ones wait for it. If it fails, the call fails. */
  CompletionStage<Void> inTurn(Supplier<CompletionStage<Void>> step) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    CompletionStage<Void> earlier = turn;
    turn = done;
    var _ = earlier.thenCompose(_ -> step.get()).whenComplete((_, failure) -> {
      if (failure != null) {
        fail(loop.errorOf(failure));
      }
      if (isEnded) {
        // The waiting steps now fail at once, and thousands would overflow the stack.
        loop.execute(() -> done.complete(null));
      } else {
        done.complete(null);
      }
    });
    return done;
  }

  /** Sends a response at once. Only a step in its turn may call this. */
  CompletionStage<Void> write(Body body) {
    hold(body.readyBytes());
    return new Response(body, false).write();
  }

  /** One response on its way. The call holds its ready parts. */
  private final class Response {
    private final Body body;
    private final long sizeBytes;
    private final boolean endsCall;
    private long offset;

    Response(Body body, boolean endsCall) {
      this.body = body;
      this.sizeBytes = body.sizeBytes();
      this.endsCall = endsCall;
    }

    CompletionStage<Void> write() {
      TOO_LARGE.unless(sizeBytes <= Integer.MAX_VALUE);
      CompletionStage<Void> written = completedFuture(null);
      for (Body.Part part : body.joinedParts()) {
        written = written.thenCompose(_ -> switch (part) {
          case Body.Ready(byte[] bytes) -> write(bytes);
          case Body.Later later -> write(later, later.sizeBytes());
        });
      }
      return written;
    }

    private CompletionStage<Void> write(Body.Later later, long leftBytes) {
      return leftBytes == 0 ? completedFuture(null) : later.pages().get().thenCompose(bytes -> {
        if (bytes.length > leftBytes) {
          throw new IllegalStateException("a page has %d bytes, but only %d were left".formatted(bytes.length, leftBytes));
        }
        hold(bytes.length);
        return write(bytes).thenCompose(_ -> write(later, leftBytes - bytes.length));
      });
    }

    private CompletionStage<Void> write(byte[] bytes) {
      requireOpen();
      boolean isEnd = endsCall && offset + bytes.length == sizeBytes;
      CompletionStage<Void> written = sink.write(new Sink.Piece(bytes, offset, sizeBytes, isEnd));
      offset += bytes.length;
      return isEnd && bytes.length <= SMALL_BYTES ? completedFuture(null) : loop.adopt(written).thenRun(() -> {
        progressNanos = loop.nanos();
        release(bytes.length);
      });
    }
  }

  // Memory

  long heldBytes() {
    return heldBytes;
  }

  /** Since then, the call has held memory without sending anything. */
  long progressNanos() {
    return progressNanos;
  }

  /** Counts memory until it is released, or until the call ends. */
  void hold(long bytes) {
    if (heldBytes == 0) {
      progressNanos = loop.nanos();
    }
    change(bytes);
  }

  void release(long bytes) {
    change(-bytes);
  }

  private void change(long bytes) {
    if (!isEnded && bytes != 0) {
      heldBytes += bytes;
      memory.add(bytes);
    }
  }

  // The end

  boolean isEnded() {
    return isEnded;
  }

  /** Stops further work for a call that has ended. */
  void requireOpen() {
    EtcdError.CANCELLED.unless(!isEnded);
  }

  void onEnd(Consumer<Code> action) {
    requireOpen();
    endActions.add(action);
  }

  void forget(Consumer<Code> endAction) {
    endActions.remove(endAction);
  }

  /** Ends a stream without an error. */
  void succeed() {
    if (!isEnded) {
      sink.end(Optional.empty());
      markEnded(Code.OK);
    }
  }

  /** A client gives up its watchers after "no leader". So only one that has asked for that error gets it. */
  void fail(EtcdError error) {
    if (!isEnded) {
      sink.end(Optional.of(error.equals(EtcdError.NO_LEADER) && !metadata.requiresLeader() ? EtcdError.TIMED_OUT : error));
      markEnded(error.code());
    }
  }

  private void markEnded(Code code) {
    release(heldBytes);
    isEnded = true;
    while (!endActions.isEmpty()) {
      endActions.removeFirst().accept(code);
    }
  }
}
