package io.flotilla.cli.store;

import io.flotilla.cli.common.EndpointOptions;
import io.flotilla.cli.common.Endpoints;
import io.flotilla.cli.common.Endpoints.Request;
import io.flotilla.terminal.Interruption;
import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;

/** {@code flotilla lock}: runs a program while it holds a lock. */
@Command(name = "lock", mixinStandardHelpOptions = true, description = "Waits for a lock, and runs a command while it holds the lock.",
    footer = {"", "Example: flotilla lock backup -- tar czf data.tgz data", "The command gets FLOTILLA_TOKEN and FLOTILLA_LEASE in its environment.",
      "After SIGTERM or Ctrl-C, the command and its children get SIGTERM, and the lock is held until they have exited.",
      "If the lock is lost, they get SIGTERM, and SIGKILL after a tenth of the TTL. So do children that outlast the command.",
      "If this process is killed, they all get SIGKILL.",
      "Exit status: that of the command, or 1 if the lock is lost."})
public final class LockCommand implements Callable<Integer> {
  private static final Duration REVOKE_LIMIT = Duration.ofSeconds(2);
  private static final Duration WAIT = Duration.ofSeconds(5);

  @Spec
  private CommandSpec spec;
  @Mixin
  private EndpointOptions options;
  @Parameters(index = "0", paramLabel = "NAME", converter = KvCommand.KeyText.class)
  private String name;
  @Parameters(index = "1..*", arity = "1..*", paramLabel = "COMMAND", description = "put -- before it")
  private List<String> command;
  @Option(names = "--ttl", defaultValue = "10s", paramLabel = "TIME",
      description = "if this process dies, the lock is free after this time (default: ${DEFAULT-VALUE})")
  private String ttl;
  @Option(names = "--permits", defaultValue = "1", paramLabel = "N", description = "how many may hold the lock together (default: ${DEFAULT-VALUE})")
  private int permits;
  @Option(names = "--value", defaultValue = "", paramLabel = "TEXT", description = "what others see of this holder, such as its address")
  private String value;

  @Override
  public Integer call() throws IOException, InterruptedException {
    Endpoints endpoints = options.open(WAIT.multipliedBy(2));
    return Interruption.reaching(() -> {
      String id = RenewedLease.grant(endpoints, name, ttl);
      try (RenewedLease lease = RenewedLease.start(endpoints, id, err())) {
        CompletableFuture<String> token = new CompletableFuture<>();
        Thread.startVirtualThread(() -> awaitToken(endpoints, id, token)); // The main thread must stay free for Ctrl-C.
        return run(lease, Map.of("FLOTILLA_TOKEN", unlessLost(lease, token), GuardedCommand.LEASE, id));
      } finally {
        revoke(endpoints, id);
      }
    });
  }

  /** Needs no session: a late copy of the request cannot take the lock again, because the lease is revoked at the end. */
  private void awaitToken(Endpoints endpoints, String id, CompletableFuture<String> token) {
    String path = "/v1/locks/" + Endpoints.encode(name);
    Map<String, Object> body = Map.of("lease", id, "permits", permits, "value", value.getBytes(StandardCharsets.UTF_8));
    try {
      JsonNode place = Endpoints.ok(endpoints.untilAnswered(Request.json("POST", path, body), err()));
      if (!place.has("token")) {
        err().println("waiting for '%s': %s ahead".formatted(name, place.path("ahead")));
      }
      while (!place.has("token")) {
        place = Endpoints.ok(endpoints.untilAnswered(Request.json("POST", path + "?wait=" + WAIT.toSeconds() + "s", body), err()));
      }
      token.complete(place.path("token").asString());
    } catch (IOException | InterruptedException | CommandFailedException e) {
      token.completeExceptionally(e);
    }
  }

  private int run(RenewedLease lease, Map<String, String> environment) throws IOException, InterruptedException {
    try (GuardedCommand running = GuardedCommand.start(command, environment)) {
      try {
        return unlessLost(lease, running.onExit()).exitValue();
      } catch (InterruptedException signal) {
        running.terminate();
        unlessLost(lease, running.onExitOfAll()); // The lease is still renewed, so the command may take its time.
        throw signal;
      } finally {
        running.end(lease.grace());
      }
    }
  }

  private <T> T unlessLost(RenewedLease lease, CompletableFuture<T> work) throws InterruptedException {
    try {
      CompletableFuture.anyOf(work, lease.lost()).get();
    } catch (ExecutionException e) {
      throw new CommandFailedException(e.getCause().getMessage(), e);
    }
    if (lease.lost().isDone()) {
      throw new CommandFailedException("the lock '%s' is lost: %s".formatted(name, lease.lost().join()));
    }
    return work.join();
  }

  private void revoke(Endpoints endpoints, String id) {
    try {
      endpoints.withTimeout(REVOKE_LIMIT).send(Request.of("DELETE", RenewedLease.pathOf(id)));
    } catch (IOException e) {
      err().println("the lock is free only after its TTL: " + e.getMessage());
    }
  }

  private PrintWriter err() {
    return spec.commandLine().getErr();
  }
}
