package io.flotilla.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.typesafe.config.Config;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes whose metrics join those of the application. */
@Tag("slow")
@Tag("clients")
class SharedRegistryTest {
  private static final Pattern NAME = Pattern.compile("(?m)^(flotilla_\\w+)(?<!_max|_bucket)[{ ]");

  @TempDir
  private Path folder;
  private final PrometheusMeterRegistry prometheus = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final CompositeMeterRegistry registry = new CompositeMeterRegistry().add(prometheus);

  @Test
  void nodesAddTheirMetersWhileTheyRun() throws Exception {
    registry.config().commonTags("application", "shop");
    new JvmThreadMetrics().bindTo(registry);
    List<Meter> applicationsOwn = prometheus.getMeters();
    Config withoutHttp = config("second", "node.id = n2");

    try (FlotillaNode first = start(config("first", "http { enabled = on, port = %d }".formatted(Nodes.freePort())))) {
      try (FlotillaNode second = start(withoutHttp)) {
        assertThat(prometheus.scrape()).contains("flotilla_node=\"n1\"", "flotilla_node=\"n2\"")
            .doesNotContainPattern("(?m)^(jvm|process|system)_.*flotilla_node");
        second.crash();
      }
      assertThat(prometheus.scrape()).contains("flotilla_node=\"n1\"").doesNotContain("flotilla_node=\"n2\"");
      assertThatIllegalArgumentException().isThrownBy(() -> start(config("twin", ""))).withMessageContaining("node.id = n1");

      try (FlotillaNode restarted = start(withoutHttp)) {
        double before = commitsOf("n2");
        restarted.client().put("k", new byte[1]).toCompletableFuture().join();
        Nodes.await(() -> commitsOf("n2") > before, true);
      }
      assertThat(ownMetrics(first)).contains("jvm_memory_used_bytes", "flotilla_raft_term", "_bucket{").doesNotContain("shop");
      Nodes.await(() -> missingOf(first), List.of());
    }
    assertThat(prometheus.getMeters()).containsExactlyInAnyOrderElementsOf(applicationsOwn);
  }

  private Config config(String name, String more) {
    return Nodes.config(folder.resolve(name), Nodes.freePort(), more);
  }

  private FlotillaNode start(Config config) {
    return FlotillaNode.builder(config).metrics(registry).startTimeout(Nodes.LIMIT).start();
  }

  private double commitsOf(String node) {
    return prometheus.find("flotilla.raft.commit.index").tag("flotilla.node", node).gauges().stream().mapToDouble(Gauge::value).sum();
  }

  private static String ownMetrics(FlotillaNode node) throws Exception {
    return Nodes.send(node, "GET", "/metrics").body();
  }

  private List<String> missingOf(FlotillaNode node) throws Exception {
    String shared = prometheus.scrape();
    return NAME.matcher(ownMetrics(node)).results().map(name -> name.group(1)).filter(name -> !shared.contains(name + "{")).toList();
  }
}
