package io.flotilla.http;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.ClusterView;
import io.flotilla.cluster.NodeActors;
import io.flotilla.cluster.access.AccessClient;
import io.flotilla.cluster.access.AccessStateMachine;
import io.flotilla.cluster.admin.PlacementAdmin;
import io.flotilla.cluster.admin.Samples;
import io.flotilla.cluster.client.ClientTime;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.client.GroupReply;
import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.cluster.planner.PlannerClient;
import io.flotilla.cluster.registry.RegistryStateMachine;
import io.flotilla.cluster.upgrade.Upgrades;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.coordination.CoordinationClient;
import io.flotilla.kv.move.ShardAdmin;
import io.flotilla.metrics.LoadMeter;
import io.flotilla.raft.actor.RaftClock;
import io.flotilla.raft.machine.SectionedStateMachine;
import io.flotilla.raft.machine.StateMachine;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.Done;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;

/** The REST API on a free port, with a fake store, a fake cluster and fake jobs. */
final class TestServer implements AutoCloseable {
  static final String LOCAL_TOKEN = "flotilla_local_test";

  private static final String TEST_CONFIG = """
      pekko { loglevel = WARNING, log-dead-letters = off }
      flotilla.kv.max-value-size = 1 MiB
      flotilla.http.port = 0
      """;

  /** No group has a leader. */
  private static final GroupClient NO_GROUPS = _ -> CompletableFuture.completedFuture(new GroupReply.NotApplied(GroupReply.Reason.NO_LEADER));
  private static final PlannerClient NO_PLANNER = () -> CompletableFuture.completedFuture(Optional.empty());

  final FakeStore store = new FakeStore();
  final FakeCluster cluster = new FakeCluster();
  final FakeJobs jobs = new FakeJobs();
  final HttpServer.Binding binding;
  private final ActorTestKit testKit;
  private final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  /** Starts a server whose test settings are overridden by the given ones. */
  TestServer(String config) {
    Config root = ConfigFactory.parseString(config)
        .withFallback(ConfigFactory.parseString(TEST_CONFIG)).withFallback(ConfigFactory.load());
    testKit = ActorTestKit.create("http", root);
    binding = start(testKit.system(), store, cluster, jobs);
  }

  static HttpServer.Binding start(ActorSystem<?> system, KvClient store, FakeCluster cluster, FakeJobs jobs) {
    RaftClock clock = RaftClock.system();
    CoordinationClient client = new CoordinationClient(store, NO_GROUPS, new ClusterDirectory(ClusterView.EMPTY), new ClientTime(system, clock),
        new Random(), (hub, name) -> system.systemActorOf(hub, name, Props.empty()));
    return HttpServer.start(system, new HttpServer.Services(client, NO_GROUPS, cluster, new PlacementAdmin(NO_GROUPS, NO_PLANNER, clock),
        new ShardAdmin(NO_GROUPS, NO_PLANNER, clock), jobs, accessInMemory(), LOCAL_TOKEN,
        new Samples(system, new ClusterDirectory(ClusterView.EMPTY), NodeActors.remote(system, "none")), new LoadMeter(Path.of(".")),
        new PrometheusMeterRegistry(PrometheusConfig.DEFAULT), () -> cluster.standing,
        new Upgrades(system, new ClusterDirectory(ClusterView.EMPTY), NodeActors.remote(system, "none"), NO_GROUPS)), HttpSettings.from(system.settings().config())).toCompletableFuture().join();
  }

  private static AccessClient accessInMemory() {
    StateMachine meta = new SectionedStateMachine(new RegistryStateMachine(), Map.of(AccessStateMachine.TAG, new AccessStateMachine()));
    return new AccessClient(request -> CompletableFuture.completedFuture(new GroupReply.Answered(
        request.kind() == GroupRequest.Kind.LONG_QUERY ? meta.query(request.payload()).orElseThrow() : meta.apply(1, 0, request.payload()))));
  }

  int port() {
    return binding.address().getPort();
  }

  void reset() {
    store.reset();
    cluster.reset();
    jobs.reset();
  }

  /** Sends a request. {@code headers} has alternating names and values. */
  HttpResponse<String> send(String method, String path, String body, String... headers) {
    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:%d%s".formatted(port(), path)))
        .method(method, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body));
    for (int i = 0; i < headers.length; i += 2) {
      request.header(headers[i], headers[i + 1]);
    }
    try {
      return client.send(request.build(), BodyHandlers.ofString());
    } catch (IOException | InterruptedException e) {
      throw new AssertionError(method + ' ' + path, e);
    }
  }

  HttpResponse<String> get(String path) {
    return send("GET", path, "");
  }

  RawConnection connect() {
    return new RawConnection(port());
  }

  /** Waits until the condition holds. */
  void awaitAssert(Runnable assertion) {
    testKit.createTestProbe().awaitAssert(() -> {
      assertion.run();
      return Done.getInstance();
    });
  }

  @Override
  public void close() {
    client.close();
    testKit.shutdownTestKit();
  }
}
