package io.flotilla.etcd.gateway;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.flotilla.etcd.gateway.GatewayMessage.ReleaseRoom;
import io.flotilla.etcd.wire.Code;
import io.flotilla.etcd.wire.EtcdError;
import io.flotilla.etcd.wire.Method;
import io.flotilla.port.budget.Account;
import io.flotilla.port.budget.Share;
import io.flotilla.traffic.Tenant;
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

  final Method method;
  final Metadata metadata;
  /** It changes if the node gets its users only after the call was opened. */
  Tenant tenant;
  /** That of a login, once its request has arrived. */
  Optional<String> password = Optional.empty();
  final CallThrottle.Turns turns = new CallThrottle.Turns();
  final long beganNanos;
  final Sink sink;
  final Self self;
  final AnswerShare memory;
  private final SequencedSet<Consumer<Code>> endActions = new LinkedHashSet<>();
  private CompletionStage<Void> turn = completedFuture(null);
  /** The latest write of {@link #sendPromptly}. */
  private CompletionStage<Void> promptWrite = completedFuture(null);
  /** The throttle reads it on other threads. */
  private volatile boolean isEnded;

  Call(Method method, Metadata metadata, Tenant tenant, Sink sink, Account account, Self self, SharedEvents sharedEvents) {
    this.method = method;
    this.metadata = metadata;
    this.tenant = tenant;
    this.sink = sink;
    this.self = self;
    memory = new AnswerShare(account, sharedEvents, self, () -> fail(EtcdError.TIMED_OUT));
    beganNanos = self.nanos();
  }

  // Responses

  /** Sends the only response, and ends the call. */
  CompletionStage<Void> finish(Body body) {
    long formerBytes = heldBytes();
    Response response = new Response(this, body, 0, true);
    release(formerBytes);
    return response.write().thenRun(() -> markEnded(Code.OK));
  }

  /** Sends a response of a stream, after the earlier ones. */
  CompletionStage<Void> send(Body body) {
    return sendIf(() -> true, body);
  }

  /** The same, unless the response is no longer wanted when its turn has come. */
  CompletionStage<Void> sendIf(BooleanSupplier isWanted, Body body) {
    Response response = new Response(this, body, wireBytesOf(body), false);
    return inTurn(() -> {
      if (isWanted.getAsBoolean()) {
        return response.write();
      }
      response.drop();
      return completedFuture(null);
    });
  }

  /**
   * Sends a small response after the earlier ones, but does not wait until those have left. Otherwise each would take a system
   * call. A failure does wait, because it would drop them.
   */
  CompletionStage<Void> sendPromptly(CompletionStage<Body> small) {
    return inTurn(() -> small.exceptionallyCompose(failure -> promptWrite.thenCompose(_ -> failedFuture(failure)))
        .thenAccept(body -> promptWrite = write(body))).thenCompose(_ -> promptWrite);
  }

  /** Runs the step when the earlier ones have ended, and lets later ones wait for it. If it fails, the call fails. */
  CompletionStage<Void> inTurn(Supplier<CompletionStage<Void>> step) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    CompletionStage<Void> earlier = turn;
    turn = done;
    var _ = earlier.thenCompose(_ -> step.get()).whenComplete((_, failure) -> {
      if (failure != null) {
        fail(self.errorOf(failure));
      }
      if (isEnded) {
        // The waiting steps now fail at once, and thousands would overflow the stack.
        self.completeLater(done);
      } else {
        done.complete(null);
      }
    });
    return done;
  }

  /** Sends a response that is ready, at once. Only a step in its turn may call this. */
  CompletionStage<Void> write(Body body) {
    return write(body, wireBytesOf(body));
  }

  /** The same for a body with parts that are read later. The caller has measured it with {@link Sink#newMeter}. */
  CompletionStage<Void> write(Body body, long wireBytes) {
    return new Response(this, body, wireBytes, false).write();
  }

  private long wireBytesOf(Body body) {
    Sink.Meter meter = sink.newMeter();
    body.measure(meter);
    return meter.finish();
  }

  // Memory

  long heldBytes() {
    return memory.heldBytes();
  }

  /** Counts memory until it is released, or until the call ends. */
  void hold(long bytes) {
    memory.add(bytes);
  }

  void release(long bytes) {
    memory.add(-bytes);
  }

  /** Runs a read once the call has room for a page of this size. The read also runs if the call ends, and must then fail. */
  <T> CompletionStage<T> withRoom(long pageBytes, Supplier<CompletionStage<T>> read) {
    CompletableFuture<Void> due = new CompletableFuture<>();
    Consumer<Code> giveUp = _ -> self.completeLater(due);
    onEnd(giveUp);
    Share room = memory.reserve(pageBytes, due);
    return due.thenCompose(_ -> read.get()).whenComplete((_, _) -> {
      forget(giveUp);
      self.tell(new ReleaseRoom(room)); // By then the caller has counted the page.
    });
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
      EtcdError sent = error.forCallOf(method);
      sink.end(Optional.of(sent.equals(EtcdError.NO_LEADER) && !metadata.requiresLeader() ? EtcdError.TIMED_OUT : sent));
      markEnded(sent.code());
    }
  }

  private void markEnded(Code code) {
    memory.close();
    isEnded = true;
    while (!endActions.isEmpty()) {
      endActions.removeFirst().accept(code);
    }
  }
}
