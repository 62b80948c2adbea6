package io.flotilla.etcd.gateway;

import io.flotilla.cluster.throttle.Demand;
import io.flotilla.cluster.throttle.Demand.Kind;
import io.flotilla.cluster.throttle.Throttle;
import io.flotilla.cluster.throttle.Ticket;
import io.flotilla.etcd.store.Write;
import io.flotilla.etcd.wire.EtcdError;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/** Lets the calls of the service KV wait for their user's turn. Leases, locks, watchers and maintenance never wait. */
record CallThrottle(Throttle throttle, Duration timeout, Self self) {
  private static final EtcdError THROTTLED =
      EtcdError.overloaded("this user has too many requests in progress, and is throttled", "flotilla.admission.enabled");

  /** The waits of one call. A range waits for each of its pages. */
  static final class Turns {
    /** False for the reads that follow a write. Their refusal would claim that the write was not applied. */
    boolean appliesToReads;
    /** Present while a step that has waited is in progress. */
    private OptionalLong deadlineNanos = OptionalLong.empty();
    private Optional<Ticket> latest = Optional.empty();
    private long earlierNanos;

    /** Any thread may call this. */
    synchronized long waitedNanos() {
      return latest.isEmpty() ? 0 : earlierNanos + latest.get().waitedNanos();
    }

    private synchronized void onQueued(Ticket ticket) {
      earlierNanos = waitedNanos();
      latest = Optional.of(ticket);
    }

    /** The group's own timeout begins only after the wait. */
    boolean isOverdue(long nowNanos) {
      return deadlineNanos.isPresent() && nowNanos - deadlineNanos.getAsLong() > 0;
    }
  }

  <T> CompletionStage<T> write(Call call, Write write, Supplier<CompletionStage<T>> work) {
    long bytes = Math.max(write.sizeBytes(), write.isHeavy() ? Demand.HEAVY_BYTES : 0);
    return run(call, Kind.ofWrite(bytes), bytes, work, (ticket, _) -> ticket.onWritten());
  }

  <T> CompletionStage<T> read(Call call, Kind kind, ToLongFunction<T> sizeOf, Supplier<CompletionStage<T>> work) {
    return call.turns.appliesToReads ? run(call, kind, 0, work, (ticket, page) -> ticket.onRead(sizeOf.applyAsLong(page))) : work.get();
  }

  private <T> CompletionStage<T> run(Call call, Kind kind, long bytes, Supplier<CompletionStage<T>> work, BiConsumer<Ticket, T> measure) {
    Ticket ticket = throttle.enter(new Demand(call.tenant, kind, bytes, timeout, () -> !call.isEnded()));
    if (ticket.isQueued()) {
      call.turns.onQueued(ticket);
      call.turns.deadlineNanos = OptionalLong.of(self.nanos() + timeout.toNanos());
    }
    return ticket.serve(self::runLater, isAdmitted -> {
      THROTTLED.unless(isAdmitted);
      return work.get();
    }, measure).whenComplete((_, _) -> call.turns.deadlineNanos = OptionalLong.empty());
  }
}
