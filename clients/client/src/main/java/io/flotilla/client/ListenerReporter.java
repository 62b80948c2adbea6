package io.flotilla.client;

import io.flotilla.client.FlotillaListener.Outcome;
import io.flotilla.client.internal.Reporter;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/** Calls a {@link FlotillaListener} in the promised order, and keeps its exceptions away from the client. */
final class ListenerReporter implements Reporter {
  private static final System.Logger LOG = System.getLogger("io.flotilla.client");

  private final FlotillaListener listener;
  private final AtomicBoolean hasWarned = new AtomicBoolean();

  ListenerReporter(FlotillaListener listener) {
    this.listener = listener;
  }

  @Override
  public Report begin(String operation) {
    try {
      return new CallReport(Objects.requireNonNull(listener.onCall(operation), "onCall has returned null"));
    } catch (Throwable thrown) {
      log(thrown);
      return Report.NONE;
    }
  }

  @Override
  public void leaseLost(String id, String reason) {
    guard(() -> listener.onLeaseLost(id, reason));
  }

  private void guard(Runnable notification) {
    try {
      notification.run();
    } catch (Throwable thrown) { // Also a LinkageError, from another version of a metrics library.
      log(thrown);
    }
  }

  private void log(Throwable thrown) {
    LOG.log(hasWarned.getAndSet(true) ? System.Logger.Level.DEBUG : System.Logger.Level.WARNING,
        "The client's listener has failed. Only its first failure is a warning", thrown);
  }

  private final class CallReport implements Report {
    private final FlotillaListener.Call call;
    private boolean hasEnded;

    CallReport(FlotillaListener.Call call) {
      this.call = call;
    }

    @Override
    public synchronized void retry() {
      if (!hasEnded) {
        guard(call::onRetry);
      }
    }

    @Override
    public void end(Throwable failure) {
      switch (failure) {
        case null -> endOnce(Outcome.SUCCESS, Optional.empty());
        case ConditionFailedException _ -> endOnce(Outcome.CONDITION_FAILED, Optional.empty());
        case NotAppliedException error -> endOnce(Outcome.NOT_APPLIED, Optional.of(error));
        case FlotillaException error -> endOnce(Outcome.UNKNOWN, Optional.of(error));
        default -> cancel();
      }
    }

    @Override
    public void cancel() {
      endOnce(Outcome.CANCELLED, Optional.empty());
    }

    private synchronized void endOnce(Outcome outcome, Optional<FlotillaException> error) {
      if (!hasEnded) {
        hasEnded = true;
        guard(() -> call.onEnd(outcome, error));
      }
    }
  }
}
