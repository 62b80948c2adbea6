package io.flotilla.scenarios.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A real nginx on a loopback port. It is one process, and writes only below the test's folder. */
final class Nginx implements AutoCloseable {
  final int port = LocalCluster.freePorts(1);
  private final Process process;

  /** Skips the test without nginx, unless {@code FLOTILLA_REQUIRE_NGINX} is set. */
  static void assumeInstalled(Path folder) throws IOException, InterruptedException {
    boolean isFound = Cli.run(new ProcessBuilder("sh", "-c", "command -v nginx").directory(folder.toFile())).status() == 0;
    assumeTrue(isFound || System.getenv("FLOTILLA_REQUIRE_NGINX") != null, "needs nginx");
  }

  /** Serves this content of the block {@code http}, but on its own port. */
  Nginx(Path folder, String site) throws IOException {
    Path home = Files.createTempDirectory(folder, "nginx");
    Path log = home.resolve("log");
    Files.writeString(home.resolve("conf"), wholeConfig(site.replaceAll("listen \\d+", "listen 127.0.0.1:" + port)));
    process = new ProcessBuilder("nginx", "-p", home.toString(), "-c", "conf")
        .redirectErrorStream(true).redirectOutput(log.toFile()).start();
    Await.until("nginx listens", () -> Files.exists(home.resolve("pid")) || !process.isAlive());
    assertThat(process.isAlive()).as(Files.readString(log)).isTrue();
  }

  private static String wholeConfig(String site) {
    return """
        daemon off;
        master_process off;
        pid pid;
        error_log stderr;
        events {}
        http {
          access_log off;
          client_body_temp_path body;
          proxy_temp_path proxy;
          fastcgi_temp_path fastcgi;
          scgi_temp_path scgi;
          uwsgi_temp_path uwsgi;
          %s
        }
        """.formatted(site);
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
