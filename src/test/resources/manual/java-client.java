import io.flotilla.client.*;
import io.flotilla.spring.FlotillaObservations;
import io.micrometer.observation.ObservationRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

abstract class Page {
  Flotilla store;
  String[] urls;
  String token;
  byte[] bytes;
  byte[] myAddress;
  ObservationRegistry observationRegistry;

  abstract void lead(CompletionStage<?> lost);

  abstract void apply(List<Change> changes);
}
