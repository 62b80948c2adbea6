package io.flotilla.scenarios.counter;

import com.typesafe.config.Config;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.http.Answers;
import io.flotilla.http.Call;
import io.flotilla.http.HttpContext;
import io.flotilla.http.Problem;
import io.flotilla.http.RequiredPermission;
import io.flotilla.http.Response;
import io.flotilla.http.Route;
import io.flotilla.node.NodeMain;
import io.flotilla.node.Port;
import io.flotilla.node.ServiceFrontend;
import io.flotilla.settings.SettingsReader;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;

/** The frontend of the counter: its settings, its port, its routes and its metric. */
public final class CounterFrontend implements ServiceFrontend {
  private static final String BLOCK = "flotilla.counter";

  private final boolean isOn;
  private final Port port;

  CounterFrontend(Config config) {
    SettingsReader block = SettingsReader.ofBlock(config, BLOCK);
    isOn = block.isOn("enabled");
    port = new Port("the counter", BLOCK, block.text("host"), block.integer("port", 1, SettingsReader.MAX_PORT), Optional.empty());
  }

  /** Runs a node with the counter. A service of the product would be in the list of {@code NodeSettings} instead. */
  public static void main(String[] args) {
    System.exit(NodeMain.runWith(List.of(CounterFrontend::new), args));
  }

  @Override
  public List<Port> ports() {
    return isOn ? List.of(port) : List.of();
  }

  @Override
  public Started start(NodeContext node, HttpContext http, MeterRegistry metrics) {
    Counter increments = Counter.builder("flotilla.counter.increments").description("increments through this node").register(metrics);
    CounterService counter = new CounterService(node, isOn, increments::increment);
    if (!isOn) {
      return new Started(List.of(counter), List.of());
    }
    return new Started(List.of(counter, new CounterPort(port, counter)), List.of(
        Route.get("/v1/counter", RequiredPermission.NAME, call -> read(call, counter)),
        Route.post("/v1/counter", RequiredPermission.OPERATE, call -> increment(call, counter))));
  }

  private static CompletionStage<Response> read(Call call, CounterService counter) {
    call.query();
    return counter.read().thenApply(value -> answer(value, Problem.unavailable("the counter's group does not answer", 1)));
  }

  private static CompletionStage<Response> increment(Call call, CounterService counter) {
    call.query();
    return counter.increment(UUID.randomUUID())
        .thenApply(value -> answer(value, Problem.outcomeUnknown("the counter's group did not answer in time")));
  }

  private static Response answer(Optional<Long> value, Problem otherwise) {
    return value.map(known -> Answers.json(Map.of("value", known))).orElseGet(() -> Answers.problem(otherwise));
  }
}
