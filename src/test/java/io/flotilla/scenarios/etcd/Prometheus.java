package io.flotilla.scenarios.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.LocalCluster;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A real Prometheus on loopback, which scrapes these ports as the job {@code etcd}, and has an alert for a missing leader. */
final class Prometheus implements AutoCloseable {
  private final int port = LocalCluster.freePorts(1);
  private final Process process;

  Prometheus(Path folder, List<Integer> targets) throws IOException, InterruptedException {
    EtcdPrograms.assume("FLOTILLA_REQUIRE_ETCD", "prometheus");
    Files.writeString(folder.resolve("rules.yml"), "groups: [{name: etcd, rules: [{alert: NoLeader, expr: etcd_server_has_leader == 0, for: 2s}]}]");
    Files.writeString(folder.resolve("prometheus.yml"), """
        global: {scrape_interval: 2s, evaluation_interval: 1s}
        rule_files: [rules.yml]
        scrape_configs: [{job_name: etcd, static_configs: [{targets: %s}]}]
        """.formatted(targets.stream().map(target -> "'127.0.0.1:" + target + "'").toList()));
    process = new ProcessBuilder("prometheus", "--config.file=prometheus.yml", "--storage.tsdb.path=series", "--web.listen-address=127.0.0.1:" + port)
        .directory(folder.toFile()).redirectErrorStream(true).redirectOutput(folder.resolve("prometheus.log").toFile()).start();
  }

  /** Waits until the expression has a value that is a number, and returns the values. */
  List<Double> await(String expression) {
    return Await.value("data for " + expression, () -> Optional.of(query(expression)).filter(values -> !values.isEmpty()));
  }

  List<Double> query(String expression) throws IOException {
    URI url = URI.create("http://127.0.0.1:" + port + "/api/v1/query?query=" + URLEncoder.encode(expression, UTF_8));
    try (InputStream answer = url.toURL().openStream()) {
      return Messages.parse(new String(answer.readAllBytes(), UTF_8)).at("/data/result").valueStream()
          .map(series -> series.at("/value/1").asDouble(Double.NaN)).filter(value -> !value.isNaN()).toList();
    }
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
