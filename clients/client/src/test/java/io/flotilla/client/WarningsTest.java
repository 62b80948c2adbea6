package io.flotilla.client;

import static io.flotilla.client.FakeCluster.await;
import static io.flotilla.client.FakeNode.refuses;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.client.FakeNode.Script;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Whatever ends in the background logs why, because no caller gets an exception. */
class WarningsTest {
  private static final Logger LOG = Logger.getLogger("io.flotilla.client");
  private static final Duration LONG = Duration.ofMinutes(10);

  @RegisterExtension
  final FakeCluster cluster = new FakeCluster();
  /** Tells this test's lines from those of others. */
  private final String name = UUID.randomUUID().toString();
  private final List<String> warnings = new CopyOnWriteArrayList<>();

  @BeforeEach
  void listen() {
    StreamHandler handler = new StreamHandler() {
      @Override
      public void publish(LogRecord line) {
        if (line.getMessage().contains(name)) {
          warnings.add(line.getMessage());
        }
      }
    };
    LOG.addHandler(handler);
    cluster.closeLater(() -> LOG.removeHandler(handler));
  }

  private Flotilla grantingLeases(Script otherwise) {
    Script grants = request -> request.reply(201, "{\"lease\":\"" + name + "\"}");
    return cluster.client(cluster.node(request -> (request.target().equals("/v1/leases") ? grants : otherwise).answer(request)).url());
  }

  private boolean hasWarning(String text) {
    return warnings.stream().anyMatch(line -> line.contains(text));
  }

  @Test
  void aRefusedRenewal() {
    Flotilla client = grantingLeases(refuses(401));
    await("a refusal that comes before the expiry", () -> {
      client.lease("k", Duration.ofSeconds(1)).lost().toCompletableFuture().join();
      return hasWarning("is lost: renewal of a lease: refused with 401");
    });
  }

  @Test
  void aLateRenewal() {
    grantingLeases(FakeNode.SILENT).lease("k", Duration.ofMillis(500));
    await("a warning", () -> hasWarning("could not be renewed in time"));
  }

  @Test
  void aRefusedRevocation() {
    grantingLeases(refuses(401)).lease("k", LONG).close();
    await("a warning", () -> hasWarning("refused with 401"));
  }

  @Test
  void aCopyThatLosesItsPermission() {
    Script empty = request -> request.reply(200, """
        {"events":[], "next":"1", "items":[], "check":{"start":"", "end":"z", "revision":1, "count":0}}""");
    cluster.client(cluster.node(request -> (request.target().contains("after=") ? refuses(403) : empty).answer(request)).url())
        .follow(name);
    await("a warning", () -> hasWarning("refused with 403"));
  }

  @Test
  void whatTheProgramClosesEndsQuietly() {
    try (Flotilla client = grantingLeases(FakeNode.SUCCEEDS)) {
      client.lease("closed", LONG).close();
      client.lease("open", LONG);
    }
    assertThat(warnings).isEmpty();
  }
}
