package io.flotilla.http.server;

import io.flotilla.cluster.host.ClusterIdentity;
import io.flotilla.cluster.node.ClientAdmission;
import io.flotilla.http.ConnectionBudget;
import io.flotilla.http.HttpContext;
import io.flotilla.http.HttpSettings;
import io.flotilla.http.Route;
import io.flotilla.http.Watchers;
import io.flotilla.http.access.Credentials;
import io.flotilla.net.ConnectionLimit;
import io.flotilla.port.ServerTls;
import io.flotilla.port.TcpServer;
import io.flotilla.port.loop.EventLoops;
import io.flotilla.tls.TlsFiles;
import io.flotilla.traffic.RequestListener;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;

/** The REST API of one node. */
public final class HttpServer {
  private static final long STOP_SECONDS = 10;

  /**
   * What a server needs.
   *
   * @param identity while the node is refused by its cluster, only the routes that need no more than a name work
   */
  public record Setup(HttpContext http, List<Route> routes, Credentials credentials, Supplier<ClusterIdentity> identity,
      ClientAdmission admission, MeterRegistry metrics, RequestListener requests) {}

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

  private record Bound(TcpServer server, InetSocketAddress address, Connections connections) implements Binding {
    @Override
    public CompletionStage<Done> stop() {
      return server.stop(connections::stop, Duration.ofSeconds(STOP_SECONDS)).thenApply(_ -> Done.getInstance());
    }
  }

  private HttpServer() {}

  /**
   * Binds the address, and serves until the binding is stopped or the actor system ends.
   *
   * @return fails if the address cannot be bound
   * @throws IllegalArgumentException if two routes overlap
   */
  public static CompletionStage<Binding> start(ActorSystem<?> system, EventLoops loops, Setup setup) {
    HttpSettings settings = setup.http().settings();
    Watchers watchers = setup.http().watchers();
    Connections connections = new Connections(watchers);
    Api api = new Api(setup, new HttpMetrics(setup.metrics(), setup.http().budget(), connections, watchers));
    ConnectionLimit limit = new ConnectionLimit(ConnectionBudget.MAX_CONNECTIONS, watchers.places()::roomFor, System::nanoTime);
    Optional<ServerTls> tls = settings.tls().map(files -> new ServerTls(new TlsFiles(files), !files.authorities().isEmpty()));
    TcpServer.Setup port = new TcpServer.Setup(loops.all(), new InetSocketAddress(settings.host(), settings.port()),
        settings.protocol().backlog(), tls, Optional.of(limit));
    try {
      var shared = new RestConnection.Shared(settings, api, connections, new DiscardPace(), setup.http().budget());
      TcpServer server = new TcpServer(port, new RestProtocol(shared, loops.count()));
      system.classicSystem().registerOnTermination((Runnable) server::close);
      return CompletableFuture.completedFuture(new Bound(server, server.address(), connections));
    } catch (IOException unusable) {
      return CompletableFuture.failedFuture(unusable);
    }
  }
}
