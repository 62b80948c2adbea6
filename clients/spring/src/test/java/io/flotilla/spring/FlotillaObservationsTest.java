package io.flotilla.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.client.Flotilla;
import io.flotilla.client.FlotillaException;
import io.flotilla.client.FlotillaListener;
import io.flotilla.client.FlotillaListener.Outcome;
import io.flotilla.client.NotAppliedException;
import io.flotilla.client.NotAppliedException.Reason;
import io.flotilla.client.OutcomeUnknownException;
import io.micrometer.core.instrument.observation.DefaultMeterObservationHandler;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FlotillaObservationsTest {
  private final PrometheusMeterRegistry meters = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT).throwExceptionOnRegistrationFailure();
  private final ObservationRegistry registry = ObservationRegistry.create();
  private final FlotillaListener listener = new FlotillaObservations(registry);
  private final List<Observation.Context> stopped = new CopyOnWriteArrayList<>();

  @BeforeEach
  @SuppressWarnings("deprecation") // Micrometer 1.15 has no other way to make the handler.
  void observe() {
    registry.observationConfig().observationHandler(new DefaultMeterObservationHandler(meters)).observationFilter(context -> {
      stopped.add(context);
      return context;
    });
  }

  private void retryAndEnd(String operation, Outcome outcome, Optional<FlotillaException> error) {
    FlotillaListener.Call call = listener.onCall(operation);
    call.onRetry();
    call.onEnd(outcome, error);
  }

  @Test
  void prometheusShowsEachOutcomeAndNoKey() {
    IOException cause = new IOException("secret");
    retryAndEnd("put", Outcome.SUCCESS, Optional.empty());
    retryAndEnd("put", Outcome.CONDITION_FAILED, Optional.empty());
    retryAndEnd("put", Outcome.NOT_APPLIED, Optional.of(new NotAppliedException(Reason.FORBIDDEN, "put 'secret'", cause)));
    retryAndEnd("put", Outcome.UNKNOWN, Optional.of(new OutcomeUnknownException("put 'secret'", cause)));
    retryAndEnd("lock.wait", Outcome.CANCELLED, Optional.empty());
    listener.onLeaseLost("secret", "lock 'secret'");

    assertThat(meters.scrape().replace("\"", "")).contains(
        "flotilla_client_calls_seconds_count{error=none,operation=put,outcome=success,reason=none} 1",
        "flotilla_client_calls_seconds_count{error=none,operation=put,outcome=condition-failed,reason=none} 1",
        "flotilla_client_calls_seconds_count{error=NotAppliedException,operation=put,outcome=not-applied,reason=forbidden} 1",
        "flotilla_client_calls_seconds_count{error=OutcomeUnknownException,operation=put,outcome=unknown,reason=none} 1",
        "flotilla_client_calls_retries_total{operation=put} 4",
        "flotilla_client_waits_seconds_count{error=none,operation=lock.wait,outcome=cancelled,reason=none} 1",
        "flotilla_client_leases_lost_seconds_count{error=none} 1");
    assertThat(stopped.toString()).contains("the call was not applied").doesNotContain("secret");
    assertThat(stopped).allMatch(context -> context.getError() == null || context.getError().getCause() == null);
  }

  @Test
  void aCallIsAChildOfTheCallersObservation() throws IOException {
    Observation parent = Observation.createNotStarted("request", registry);
    try (Socket refusing = new Socket()) {
      refusing.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      Runnable connect = Flotilla.at("http://127.0.0.1:" + refusing.getLocalPort()).listener(listener)::connect;
      assertThatThrownBy(() -> parent.observe(connect)).isInstanceOf(NotAppliedException.class);
    }
    assertThat(stopped.getFirst().getContextualName()).isEqualTo("flotilla connect");
    assertThat(stopped.getFirst().getParentObservation()).isSameAs(parent);
  }
}
