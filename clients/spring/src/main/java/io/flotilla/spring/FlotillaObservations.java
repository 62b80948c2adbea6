package io.flotilla.spring;

import io.flotilla.client.FlotillaException;
import io.flotilla.client.FlotillaListener;
import io.flotilla.client.NotAppliedException;
import io.flotilla.client.OutcomeUnknownException;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/**
 * Turns a client's calls, retries and lost leases into Micrometer's observations, which never contain a key. It needs only
 * {@code micrometer-observation}, and no Spring. Thread-safe.
 *
 * <pre>{@code
 * Flotilla store = Flotilla.at(urls).listener(new FlotillaObservations(registry)).connect();
 * }</pre>
 */
public final class FlotillaObservations implements FlotillaListener {
  private static final Observation.Event RETRY = Observation.Event.of("retries", "retry");

  private final ObservationRegistry registry;

  /** The registry's handlers make the meters and spans. */
  public FlotillaObservations(ObservationRegistry registry) {
    this.registry = Objects.requireNonNull(registry, "registry");
  }

  @Override
  public Call onCall(String operation) {
    // Under the same name, long polls would dominate each latency that is aggregated over the operations.
    String name = operation.endsWith(".wait") ? "flotilla.client.waits" : "flotilla.client.calls";
    return new ObservedCall(Observation.createNotStarted(name, registry)
        .contextualName("flotilla " + operation)
        .lowCardinalityKeyValue("operation", operation)
        .start());
  }

  @Override
  public void onLeaseLost(String leaseId, String reason) {
    Observation.createNotStarted("flotilla.client.leases.lost", registry).contextualName("flotilla lease lost").start().stop();
  }

  private record ObservedCall(Observation observation) implements Call {
    @Override
    public void onRetry() {
      observation.event(RETRY);
    }

    /** Each call gets all tags, because Prometheus drops a meter whose tag keys differ from others with its name. */
    @Override
    public void onEnd(Outcome outcome, Optional<FlotillaException> error) {
      String reason = error.orElse(null) instanceof NotAppliedException refused ? tagOf(refused.reason()) : "none";
      observation.lowCardinalityKeyValue("outcome", tagOf(outcome)).lowCardinalityKeyValue("reason", reason);
      error.map(ObservedCall::withoutKey).ifPresent(observation::error);
      observation.stop();
    }

    /** Tracers copy an error's message into the span, and the client's messages name the key. */
    private static FlotillaException withoutKey(FlotillaException error) {
      return error instanceof NotAppliedException refused
          ? new NotAppliedException(refused.reason(), "the call was not applied: " + tagOf(refused.reason()), null)
          : new OutcomeUnknownException("the write may or may not have been applied", null);
    }

    private static String tagOf(Enum<?> constant) {
      return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }
}
