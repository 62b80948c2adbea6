package io.flotilla.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.cluster.registry.RegistryStateMachine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServiceListTest {
  private final ServiceList services = new ServiceList();
  private final List<String> stopped = new ArrayList<>();

  private Service service(String kind, String wanted, CompletionStage<?> stop) {
    return new Service() {
      @Override
      public Map<String, MachineFactory> kinds() {
        return Map.of(kind, (_, _) -> new RegistryStateMachine());
      }

      @Override
      public SortedSet<String> wantedGroups() {
        return new TreeSet<>(Set.of(wanted));
      }

      @Override
      public CompletionStage<?> stop() {
        stopped.add(kind);
        return stop;
      }
    };
  }

  @Test
  void servicesStopOneAfterTheOtherInReverseOrderEvenIfOneFails() {
    CompletableFuture<?> second = new CompletableFuture<>();
    services.add(service("a", "a_1", CompletableFuture.completedFuture(null)));
    services.add(service("b", "b_1", second));

    CompletableFuture<?> all = services.stop(Duration.ofDays(1)).toCompletableFuture();
    assertThat(stopped).containsExactly("b");
    second.completeExceptionally(new IllegalStateException("planned by the test"));

    assertThat(stopped).containsExactly("b", "a");
    assertThat(all).isCompleted();
  }

  @Test
  void aServiceThatHangsDoesNotKeepTheOthersRunning() {
    CompletableFuture<?> asked = new CompletableFuture<>();
    services.add(new Service() {
      @Override
      public CompletionStage<?> stop() {
        asked.complete(null);
        return asked;
      }
    });
    services.add(service("b", "b_1", new CompletableFuture<>()));

    CompletableFuture<?> all = services.stop(Duration.ofMillis(1)).toCompletableFuture();

    assertThat(asked).succeedsWithin(Duration.ofMinutes(1));
    assertThat(all).isNotDone();
  }

  @ParameterizedTest
  @CsvSource({"a, a_2, two services have the kind of group a", "b, c_1, wants the group c_1", "b, b1, wants the group b1",
      "kv, kv_1, wants the group kv_1"})
  void aServiceThatDoesNotFitStopsTheStart(String kind, String wanted, String message) {
    services.add(service("a", "a_1", new CompletableFuture<>()));

    assertThatThrownBy(() -> services.add(service(kind, wanted, new CompletableFuture<>()))).hasMessageContaining(message);
  }
}
