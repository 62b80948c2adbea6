package io.flotilla.http.server;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.flotilla.cluster.host.ClusterIdentity;
import io.flotilla.http.ConnectionBudget;
import io.flotilla.http.HttpContext;
import io.flotilla.http.HttpSettings;
import io.flotilla.http.Problem;
import io.flotilla.http.Route;
import io.flotilla.http.Watchers;
import io.flotilla.http.access.Credentials;
import io.flotilla.net.ConnectionLimit;
import io.flotilla.net.PortRules;
import io.flotilla.tls.TlsFiles;
import io.flotilla.tls.TlsSettings;
import io.micrometer.core.instrument.MeterRegistry;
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

  /**
   * What a server needs.
   *
   * @param identity while the node is refused by its cluster, only the routes that need no more than a name work
   */
  public record Setup(HttpContext http, List<Route> routes, Credentials credentials, Supplier<ClusterIdentity> identity,
      MeterRegistry metrics) {}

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
   * @throws IllegalArgumentException if two routes overlap
   */
  public static CompletionStage<Binding> start(ActorSystem<?> system, Setup setup) {
    HttpSettings settings = setup.http().settings();
    Watchers watchers = setup.http().watchers();
    Connections connections = new Connections(settings.maxConnections(), watchers);
    Api api = new Api(setup, new HttpMetrics(setup.metrics(), setup.http().budget(), connections, watchers));
    Problem tooMany = Problem.unavailable("overloaded: the limit of %d connections is reached"
        .formatted(settings.maxConnections()), 1);
    ConnectionLimit limit = new ConnectionLimit(ConnectionBudget.MAX_CONNECTIONS,
        () -> settings.maxConnections() + settings.spareConnections() + watchers.count(), System::nanoTime);
    ConnectionStage stage = new ConnectionStage(connections, limit, api::handle, request -> api.turnAway(request, tooMany));
    ServerBuilder server = Http.get(system).newServerAt(settings.host(), settings.port())
        .withSettings(serverSettings(system.settings().config(), settings, limit))
        .withMaterializer(Materializer.matFromSystem(system));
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
