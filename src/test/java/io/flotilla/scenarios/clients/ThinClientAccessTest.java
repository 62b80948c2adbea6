package io.flotilla.scenarios.clients;

import static io.flotilla.scenarios.clients.Refusals.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.flotilla.client.Cache;
import io.flotilla.client.Change;
import io.flotilla.client.Entry;
import io.flotilla.client.Flotilla;
import io.flotilla.client.FlotillaBuilder;
import io.flotilla.client.Followed;
import io.flotilla.client.Lock;
import io.flotilla.client.NotAppliedException.Reason;
import io.flotilla.client.Watch;
import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.scenarios.cluster.NodeProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The thin client at a node with TLS and access control. The name {@code shop} may write {@code shop/}. */
@Tag("slow")
@Tag("clients")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ThinClientAccessTest {
  private static final Duration TTL = Duration.ofMinutes(10);

  private Path folder;
  private NodeProcess node;
  private String url;
  private String token;

  @BeforeAll
  void start(@TempDir Path temporary) throws IOException, InterruptedException {
    folder = temporary;
    node = new NodeProcess(folder, "n1", LocalCluster.freePorts(2));
    url = node.url().replace("http:", "https:");
    Cli.Result made = Cli.run(new ProcessBuilder("sh", "-ec", """
        for name in node other; do
          openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -pkeyopt ec_param_enc:named_curve -nodes -days 365 \
            -subj /CN=$name -keyout $name.key -out $name.pem -addext subjectAltName=IP:127.0.0.1
        done
        """).directory(folder.toFile()));
    assertThat(made.status()).as(made.err()).isZero();
    node.start("data", NodeProcess.listed("initial-nodes", List.of(node)) + NodeProcess.certificateIn(folder) + LocalCluster.PATIENT + """

        flotilla.access = on
        flotilla.http { cached-prefixes = ["shop/", "bank/"], tls { certificate = "%s", key = "%s" } }
        """.formatted(folder.resolve("node.pem"), folder.resolve("node.key")));
    token = access("add", "shop", "--write", "shop/", "--token");
    Await.until("the node knows the token, and has its level", () -> {
      try (Flotilla store = connect(token)) {
        return store.add("shop/visits", 1) > 0;
      }
    });
  }

  @AfterAll
  void stop() {
    node.close();
  }

  @Test
  void aTokenWritesLocksWatchesAndCaches() {
    CompletableFuture<Change> change = new CompletableFuture<>();
    try (Flotilla store = connect(token); Lock lock = store.lock("shop/lock", TTL); Cache cache = store.cache("shop/a/")) {
      store.watch("shop/a/", event -> change.complete(event.changes().getFirst()));
      Await.until("a hit", () -> cache.get("shop/a/key").isEmpty() && cache.hits() > 0);
      store.transact(tx -> {
        tx.require(lock);
        tx.put("shop/a/key", "found " + tx.scan("shop/a/").size());
      });
      assertThat(cache.get("shop/a/key").map(Entry::text)).contains("found 0");
      assertThat(change.join().text()).isEqualTo("found 0");
    }
  }

  @Test
  void aWrongOrMissingTokenIsRefused() {
    assertRefused(Reason.UNAUTHORIZED, () -> connect(token + "x")).hasMessageNotContaining(token);
    try (Flotilla store = Flotilla.at(url).trust(folder.resolve("node.pem")).build()) {
      assertRefused(Reason.UNAUTHORIZED, () -> store.put("shop/key", "1"));
    }
  }

  @Test
  void aMissingPermissionFailsOnlyItsOwnCall() {
    try (Flotilla store = connect(token)) {
      assertRefused(Reason.FORBIDDEN, () -> store.put("bank/key", "1"));
      assertRefused(Reason.FORBIDDEN, () -> store.get("bank/key"));
      assertRefused(Reason.FORBIDDEN, () -> store.lock("bank/lock", TTL));
      assertRefused(Reason.FORBIDDEN, () -> store.watch("", _ -> {}));
      assertRefused(Reason.FORBIDDEN, () -> store.follow("bank/"));
      assertRefused(Reason.FORBIDDEN, () -> store.cache("bank/"));
      assertRefused(Reason.FORBIDDEN, () -> store.transact(tx -> List.of("shop/b", "bank/b").forEach(key -> tx.put(key, "1"))));
      assertThat(store.get("shop/b")).isEmpty();
    }
  }

  @Test
  void aCertificateOfAnotherAuthorityOrHostIsNotTrusted() {
    assertRefused(Reason.UNTRUSTED, () -> Flotilla.at(url).token(token).connect());
    assertRefused(Reason.UNTRUSTED, () -> Flotilla.at(url).token(token).trust(folder.resolve("other.pem")).connect());
    assertRefused(Reason.UNTRUSTED,
        () -> Flotilla.at(url.replace("127.0.0.1", "localhost")).token(token).trust(folder.resolve("node.pem")).connect());
  }

  @Test
  void aRevokedTokenEndsWhatItHasOpened() {
    String doomed = access("token", "shop");
    try (Flotilla store = Await.value("the node knows the token", () -> Optional.of(connect(doomed)))) {
      store.put("shop/c/key", "1");
      Cache cache = store.cache("shop/c/");
      Await.until("a hit", () -> cache.get("shop/c/key").isPresent() && cache.hits() > 0);
      Watch watch = store.watch("shop/c/", _ -> {});
      Followed copy = store.follow("shop/c/");
      Lock lock = store.lock("shop/c/lock", Duration.ofSeconds(20));
      access("revoke", doomed.split("_", -1)[1]);

      assertRefused(Reason.UNAUTHORIZED, watch.ended().toCompletableFuture()::join);
      assertRefused(Reason.UNAUTHORIZED, copy.ended().toCompletableFuture()::join);
      assertRefused(Reason.UNAUTHORIZED, () -> store.put("shop/c/key", "2"));
      Await.until("the hold has ended", () -> !cache.isHeld());
      assertRefused(Reason.UNAUTHORIZED, () -> cache.get("shop/c/key"));
      lock.lease().lost().toCompletableFuture().join();
      assertThat(lock.isHeld()).isFalse();
    }
  }

  @Test
  void whatIsOpenSurvivesTheRotationOfItsToken() {
    String doomed = access("token", "shop");
    AtomicReference<String> current = new AtomicReference<>(doomed);
    FlotillaBuilder builder = Flotilla.at(url).trust(folder.resolve("node.pem")).tokenSupplier(current::get);
    try (Flotilla store = Await.value("the node knows the token", () -> Optional.of(builder.connect()))) {
      Followed copy = store.follow("shop/d/");
      Lock first = store.lock("shop/d/lock", TTL);
      CompletableFuture<Lock> second = store.async().lock("shop/d/lock", TTL);
      current.set(token);
      access("revoke", doomed.split("_", -1)[1]);
      Await.until("the node refuses the old token", () -> catchThrowable(() -> connect(doomed).close()) != null);

      store.put("shop/d/key", "1");
      Await.until("the copy has the key", () -> copy.get("shop/d/key").isPresent());
      first.close();
      assertThat(second.join().isHeld()).isTrue();
    }
  }

  private Flotilla connect(String secret) {
    return Flotilla.at(url).trust(folder.resolve("node.pem")).token(secret).connect();
  }

  /** Repeats {@code flotilla access} with the node's local token until it succeeds, and returns its output. */
  private String access(String... arguments) {
    List<String> command = new ArrayList<>(List.of("access"));
    command.addAll(List.of(arguments));
    command.addAll(List.of("--endpoint", url, "--cacert", "node.pem", "--data", "data"));
    return Await.value(command.toString(), () -> {
      Cli.Result result = Cli.run(folder, command.toArray(String[]::new));
      if (result.status() != 0) {
        throw new IOException(result.err());
      }
      return Optional.of(result.out().strip());
    });
  }
}
