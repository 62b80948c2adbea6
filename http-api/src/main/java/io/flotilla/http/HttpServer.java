package io.flotilla.http;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.flotilla.cluster.access.AccessClient;
import io.flotilla.cluster.admin.ClusterAdmin;
import io.flotilla.cluster.admin.PlacementAdmin;
import io.flotilla.cluster.admin.Samples;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.host.Standing;
import io.flotilla.cluster.upgrade.UpgradeAdmin;
import io.flotilla.kv.coordination.CoordinationClient;
import io.flotilla.kv.move.ShardAdmin;
import io.flotilla.mapreduce.job.JobClient;
import io.flotilla.metrics.LoadMeter;
import io.flotilla.metrics.ProcessMetrics;
import io.flotilla.net.ConnectionLimit;
import io.flotilla.net.PortRules;
import io.flotilla.tls.TlsFiles;
import io.flotilla.tls.TlsSettings;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.ConnectionContext;
import org.apache.pekko.http.javadsl.Http;
import org.apache.pekko.http.javadsl.HttpsConnectionContext;
import org.apache.pekko.http.javadsl.ServerBinding;
import org.apache.pekko.http.javadsl.ServerBuilder;
import org.apache.pekko.http.javadsl.settings.ServerSettings;
import org.apache.pekko.io.Inet;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.Flow;

/** The REST API of one node. */
public final class HttpServer {
  private static final int CLOSING_CONNECTIONS = 16;
  /** For the handshake and the head of the first request. The library's idle-timeout would begin again with each byte. */
  private static final Duration FIRST_REQUEST_LIMIT = Duration.ofSeconds(20);
  private static final long STOP_SECONDS = 10;
  private static final Duration TERMINATION = Duration.ofSeconds(1);

  /** What the routes use. Only this node accepts the {@code localToken}, as that of an administrator. */
  public record Services(CoordinationClient store, GroupClient groups, ClusterAdmin admin, PlacementAdmin placement, ShardAdmin shards, JobClient jobs,
      AccessClient access, String localToken, Samples samples, LoadMeter load, PrometheusMeterRegistry metrics,
      Supplier<Standing> standing, UpgradeAdmin upgrades) {
    @Override
    public String toString() {
      return "the services of a node"; // without the token
    }
  }

  /** A server that accepts connections. */
  public interface Binding {
    /** The bound address, with the actual port if port 0 was configured. */
    InetSocketAddress address();

    /**
     * Stops accepting connections and waits up to {@value #STOP_SECONDS} seconds for the requests in progress. Each connection closes
     * after its next response. Connections that are still open after the timeout are cut. Idempotent.
     */
    CompletionStage<Done> stop();
  }

  private record Bound(ServerBinding binding, Connections connections) implements Binding {
    @Override
    public InetSocketAddress address() {
      return binding.localAddress();
    }

    /** The library's own termination comes last, because it would cut connections whose response is still being written. */
    @Override
    public CompletionStage<Done> stop() {
      CompletableFuture<Void> quiet = connections.stop().toCompletableFuture();
      return binding.unbind()
          .thenCompose(_ -> quiet.copy().completeOnTimeout(null, STOP_SECONDS, TimeUnit.SECONDS))
          // This wait is short, because a watcher that does not read never takes the end of its stream.
          .thenCompose(_ -> connections.streamsClosed().completeOnTimeout(null, TERMINATION.toSeconds(), TimeUnit.SECONDS))
          .thenCompose(_ -> binding.terminate(TERMINATION))
          .thenApply(_ -> Done.getInstance());
    }
  }

  private HttpServer() {}

  /**
   * Binds the address and starts serving.
   *
   * @return fails if the address cannot be bound
   */
  public static CompletionStage<Binding> start(ActorSystem<?> system, Services services, HttpSettings settings) {
    ProcessMetrics.bindTo(services.metrics(), BuildInfo.version());
    Materializer materializer = Materializer.matFromSystem(system);
    ByteBudget budget = new ByteBudget(settings.maxRequestBytesInFlight());
    Watchers watchers = new Watchers(settings.maxWatchers());
    Connections connections = new Connections(settings.maxConnections(), watchers);
    Bodies bodies = new Bodies(settings, budget, materializer);
    ReadAnswers reads = new ReadAnswers(budget);
    HttpMetrics metrics = new HttpMetrics(services.metrics(), services.load(), budget, connections, watchers, services.store().watches());
    Api api = new Api(services, settings, bodies, reads, watchers, metrics);
    Problem tooMany = Problem.unavailable("overloaded: the limit of %d connections is reached"
        .formatted(settings.maxConnections()), 1);
    ConnectionLimit limit = new ConnectionLimit(ConnectionBudget.MAX_CONNECTIONS,
        () -> settings.maxConnections() + settings.spareConnections() + watchers.count(), System::nanoTime);
    ConnectionStage stage = new ConnectionStage(connections, limit, api::handle, request -> api.turnAway(request, tooMany));
    ServerBuilder server = Http.get(system).newServerAt(settings.host(), settings.port())
        .withSettings(serverSettings(system.settings().config(), settings, limit))
        .withMaterializer(materializer);
    return settings.tls().map(HttpServer::https).map(server::enableHttps).orElse(server)
        .bindFlow(Flow.fromGraph(stage))
        .thenApply(binding -> new Bound(binding, connections));
  }

  private static HttpsConnectionContext https(TlsSettings tls) {
    TlsFiles files = new TlsFiles(tls);
    return ConnectionContext.httpsServer(() -> {
      SSLEngine engine = files.context().createSSLEngine();
      engine.setUseClientMode(false);
      engine.setWantClientAuth(!tls.authorities().isEmpty());
      return engine;
    });
  }

  /** The library's settings, overridden by {@code flotilla.http.pekko} for this server only. */
  private static ServerSettings serverSettings(Config root, HttpSettings settings, ConnectionLimit limit) {
    Config overlay = root.getConfig("flotilla.http").withOnlyPath("pekko").withFallback(ConfigFactory.parseMap(Map.of(
        "pekko.http.server.parsing.max-chunk-size", Math.max(settings.maxValueBytes(), settings.maxBatchBytes()),
        "pekko.http.server.remote-address-attribute", true,
        "pekko.http.server.parsing.tls-session-info-header", settings.tls().filter(tls -> !tls.authorities().isEmpty()).isPresent())));
    ServerSettings server = ServerSettings.create(overlay.withFallback(root));
    List<Inet.SocketOption> options = new ArrayList<>();
    server.getSocketOptions().forEach(options::add);
    options.add(PortRules.untilHandedOver(limit, FIRST_REQUEST_LIMIT));
    // The library accepts nothing at its own limit. So that one is higher, and a new connection can still replace an idle one.
    return server.withSocketOptions(options)
        .withMaxConnections(settings.maxConnections() + settings.maxWatchers() + settings.spareConnections() + CLOSING_CONNECTIONS);
  }
}
