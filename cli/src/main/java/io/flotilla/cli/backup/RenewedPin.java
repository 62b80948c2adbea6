package io.flotilla.cli.backup;

import io.flotilla.backup.calls.PartCalls;
import io.flotilla.cli.common.Endpoints;
import io.flotilla.work.CommandFailedException;
import io.flotilla.work.Heartbeat;
import java.io.IOException;
import java.time.Duration;
import tools.jackson.databind.JsonNode;

/** Renews the pin of a backup's files, and ends it. */
final class RenewedPin implements PartCalls.Pin {
  private static final Duration FIRST_PAUSE = Duration.ofSeconds(2);
  private static final int RENEWALS_PER_LIFETIME = 8;
  private static final Duration ANSWER_LIMIT = Duration.ofSeconds(5);

  private final Endpoints nodes;
  private final String path;
  private final Heartbeat heartbeat;

  RenewedPin(Endpoints nodes, String id) {
    this.nodes = nodes.withTimeout(ANSWER_LIMIT);
    this.path = "/v1/backup/pins/" + id;
    this.heartbeat = new Heartbeat(FIRST_PAUSE, this::renew);
  }

  private Duration renew() throws IOException {
    JsonNode pin = Endpoints.ok(nodes.send(Endpoints.Request.of("PUT", path)));
    return Duration.ofMillis(pin.path("lifetimeMillis").asLong()).dividedBy(RENEWALS_PER_LIFETIME);
  }

  @Override
  public void close() {
    heartbeat.close();
    try {
      var _ = nodes.send(Endpoints.Request.of("DELETE", path));
    } catch (IOException | CommandFailedException _) {
      // The pin ends by itself.
    }
  }
}
