package io.flotilla.node;

import com.typesafe.config.Config;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.cluster.register.RegisterService;
import io.flotilla.http.HttpContext;
import io.flotilla.http.register.RegisterRoutes;
import io.flotilla.kv.client.KvSettings;
import io.flotilla.metrics.RegisterMetrics;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;

/** The registers on a real node. Their requests have the same time limit as those for keys. */
final class RegisterFrontend implements ServiceFrontend {
  private final Duration requestLimit;

  RegisterFrontend(Config config) {
    requestLimit = KvSettings.from(config).requestTimeout();
  }

  @Override
  public Started start(NodeContext node, HttpContext http, MeterRegistry metrics) {
    RegisterService registers = new RegisterService(node, requestLimit, new RegisterMetrics(metrics));
    return new Started(List.of(registers), new RegisterRoutes(registers.client(), http).routes());
  }
}
