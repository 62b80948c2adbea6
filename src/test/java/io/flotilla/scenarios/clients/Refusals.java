package io.flotilla.scenarios.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.flotilla.client.NotAppliedException;
import java.util.concurrent.CompletionException;
import org.assertj.core.api.AbstractThrowableAssert;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/** Checks the typed failures of the thin client. */
final class Refusals {
  private Refusals() {}

  /** The call may also be the {@code join} of a future. */
  static AbstractThrowableAssert<?, Throwable> assertRefused(NotAppliedException.Reason reason, ThrowingCallable call) {
    Throwable thrown = catchThrowable(call);
    return assertThat(thrown instanceof CompletionException ? thrown.getCause() : thrown).isInstanceOfSatisfying(
        NotAppliedException.class, refusal -> assertThat(refusal.reason()).as(refusal.getMessage()).isEqualTo(reason));
  }
}
