package io.flotilla.pekko;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import io.flotilla.client.Flotilla;
import io.flotilla.junit.FlotillaTest;
import io.flotilla.junit.TestCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.coordination.lease.LeaseException;
import org.apache.pekko.coordination.lease.LeaseTimeoutException;
import org.apache.pekko.coordination.lease.javadsl.Lease;
import org.apache.pekko.coordination.lease.javadsl.LeaseProvider;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import scala.jdk.javaapi.FutureConverters;

@Tag("slow")
@Tag("clients")
@FlotillaTest(config = {"flotilla.access = on", "flotilla.insecure = on"})
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class FlotillaLeaseTest {
  @AutoClose
  private final Systems systems = new Systems();
  @AutoClose
  private Flotilla store;
  private String url;
  private Path tokenFile;
  private String token;

  @BeforeEach
  void connect(TestCluster cluster) throws IOException {
    url = cluster.url("n1");
    tokenFile = cluster.folder().resolve("n1/access-token");
    token = Files.readString(tokenFile).strip();
    store = Flotilla.at(url).token(token).connect();
  }

  @Test
  void oneOwnerHoldsTheLeaseUntilItsFirstRelease() {
    ActorSystem system = start("");
    Lease first = lease(system, "one", "a");
    var second = org.apache.pekko.coordination.lease.scaladsl.LeaseProvider.get(system).getLease("one", Systems.BLOCK, "b");
    CompletableFuture<Optional<Throwable>> lost = new CompletableFuture<>();
    assertThat(await(first.release())).isTrue();
    assertThat(first.checkLease()).isFalse();
    assertThat(await(first.acquire(lost::complete))).isTrue();
    assertThat(await(first.acquire())).isTrue();
    assertThat(first.checkLease()).isTrue();

    assertThat(await(FutureConverters.asJava(second.acquire()))).isEqualTo(false);
    assertThat(await(FutureConverters.asJava(second.release()))).isEqualTo(true);
    assertThat(second.checkLease()).isFalse();
    assertThat(store.holders("pekko/one")).hasSize(1);

    assertThat(await(first.release())).isTrue();
    assertThat(first.checkLease()).isFalse();
    assertThat(await(FutureConverters.asJava(second.acquire()))).isEqualTo(true);
    assertThat(second.checkLease()).isTrue();
    assertThat(lost).isNotDone();
  }

  @Test
  void callsTakeEffectInTheirOrder() {
    Lease lease = lease(start(""), "order", "a");
    List<CompletionStage<Boolean>> calls =
        List.of(lease.acquire(), lease.acquire(), lease.release(), lease.acquire(), lease.release());
    assertThat(calls).allMatch(FlotillaLeaseTest::await);
    assertThat(lease.checkLease()).isFalse();
    assertThat(store.holders("pekko/order")).isEmpty();
  }

  @Test
  void theLatestCallbackLearnsOfALossAndTheOwnerCanAcquireAgain() throws Exception {
    Lease lease = lease(start("heartbeat-timeout = 10s"), "lost", "a");
    CompletableFuture<Optional<Throwable>> replaced = new CompletableFuture<>();
    CompletableFuture<Optional<Throwable>> lost = new CompletableFuture<>();
    assertThat(Stream.of(lease.acquire(replaced::complete), lease.acquire(lost::complete), lease.acquire()))
        .allMatch(FlotillaLeaseTest::await);
    send(200, "DELETE", "/v1/leases/" + store.holders("pekko/lost").getFirst().leaseId(), "");
    assertThat(lost.join()).containsInstanceOf(LeaseException.class);
    assertThat(lease.checkLease()).isFalse();
    assertThat(replaced).isNotDone();
    assertThat(await(lease.release())).isTrue();
    assertThat(await(lease.acquire())).isTrue();
  }

  @Test
  void withoutTheStoreTheLeaseEndsByTheLocalClockAndNoReleaseSucceeds(TestCluster cluster) {
    ActorSystem system = start("heartbeat-timeout = 10s, lease-operation-timeout = 10s");
    Lease kept = lease(system, "kept", "a");
    Lease released = lease(system, "released", "a");
    CompletableFuture<Optional<Throwable>> lost = new CompletableFuture<>();
    assertThat(Stream.of(kept.acquire(lost::complete), released.acquire())).allMatch(FlotillaLeaseTest::await);
    cluster.crash("n1");
    assertThatThrownBy(() -> await(released.release())).hasCauseInstanceOf(LeaseTimeoutException.class);
    assertThat(released.checkLease()).isFalse();
    assertThat(lost.join()).isPresent();
    assertThat(kept.checkLease()).isFalse();
  }

  @Test
  void aShutdownFinishesReleasesAndClosesTheClient() {
    ActorSystem system = start("");
    Lease kept = lease(system, "stays", "a");
    Lease released = lease(system, "goes", "a");
    CompletableFuture<Optional<Throwable>> lost = new CompletableFuture<>();
    assertThat(Stream.of(kept.acquire(lost::complete), released.acquire())).allMatch(FlotillaLeaseTest::await);
    released.release();
    Systems.stop(system);
    assertThat(lost).isDone();
    assertThat(kept.checkLease()).isFalse();
    assertThat(store.holders("pekko/stays")).hasSize(1);
    assertThat(store.holders("pekko/goes")).isEmpty();
  }

  @Test
  void aSilentStoreIsATimeoutAndNotARefusal() throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getByAddress(new byte[] {127, 0, 0, 1}))) {
      String keys = "urls = [\"http://127.0.0.1:%s\"], lease-operation-timeout = 200ms".formatted(silent.getLocalPort());
      assertThatThrownBy(() -> await(lease(start(keys), "silent", "a").acquire()))
          .cause().isInstanceOf(LeaseTimeoutException.class).hasMessageContaining("within 200 ms");
    }
  }

  @Test
  void wrongCredentialsFailTheAcquireAndAMissingFileIsReadAgain(@TempDir Path folder) throws IOException {
    assertThatThrownBy(() -> await(lease(start("token-file = \"\", token = wrong"), "files", "a").acquire()))
        .cause().isExactlyInstanceOf(LeaseException.class).hasMessageContaining("token");
    Path late = folder.resolve("late");
    assertThatThrownBy(() -> await(lease(start("ca-file = " + quoted(late)), "files", "a").acquire()))
        .cause().isExactlyInstanceOf(LeaseException.class).hasMessageContaining(late + ": cannot be read");
    Lease lease = lease(start("token-file = " + quoted(late)), "files", "a");
    assertThatThrownBy(() -> await(lease.acquire())).cause().hasMessageContaining("token-file = " + late);
    Files.copy(tokenFile, late);
    assertThat(await(lease.acquire())).isTrue();
  }

  @Test
  void theTokenFileIsReadAgainWhenItsTokenIsRevoked(@TempDir Path folder) throws Exception {
    send(200, "PUT", "/v1/access/app", "{\"write\": [\"pekko/\"]}");
    Config old = send(201, "POST", "/v1/access/app/tokens", "{}");
    awaitValidity(old.getString("token"), true);
    Path file = Files.writeString(folder.resolve("token"), old.getString("token"));
    Lease lease = lease(start("token-file = " + quoted(file)), "rotated", "a");
    assertThat(await(lease.acquire())).isTrue();

    Files.writeString(file, send(201, "POST", "/v1/access/app/tokens", "{}").getString("token"));
    send(200, "DELETE", "/v1/access/app/tokens/" + old.getString("id"), "");
    awaitValidity(old.getString("token"), false);

    assertThat(List.of(lease.release(), lease.acquire())).allMatch(FlotillaLeaseTest::await);
  }

  @ParameterizedTest
  @CsvSource({"urls = [], must list the nodes", "urls = [a], must be like https://host:8080",
      "token = other, at most one of them", "heartbeat-timeout = 500ms, must be from 1 s to 1 day",
      "lease-operation-timeout = 0s, must be at least 1 ms"})
  void aWrongSettingIsRefusedAtOnce(String key, String rule) {
    assertThatThrownBy(() -> lease(start(key), "wrong", "a")).isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(rule);
  }

  /** A change of a token may reach the node a second late. */
  private void awaitValidity(String secret, boolean isValid) throws InterruptedException {
    while ((catchThrowable(() -> Flotilla.at(url).token(secret).connect().close()) == null) != isValid) {
      Thread.sleep(50);
    }
  }

  private Config send(int status, String method, String path, String json) throws IOException, InterruptedException {
    try (HttpClient http = HttpClient.newHttpClient()) {
      HttpRequest request = HttpRequest.newBuilder(URI.create(url + path)).header("Authorization", "Bearer " + token)
          .header("Content-Type", "application/json").method(method, HttpRequest.BodyPublishers.ofString(json)).build();
      HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
      assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
      return ConfigFactory.parseString(response.body());
    }
  }

  private ActorSystem start(String keys) {
    return systems.start("urls = [\"%s\"], token-file = %s\n%s".formatted(url, quoted(tokenFile), keys), "");
  }

  private static String quoted(Path file) {
    return ConfigUtil.quoteString(file.toString());
  }

  private static Lease lease(ActorSystem system, String name, String owner) {
    return LeaseProvider.get(system).getLease(name, Systems.BLOCK, owner);
  }

  private static <T> T await(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }
}
