package io.flotilla.s3;

import io.flotilla.cluster.node.Service;
import io.flotilla.files.ObjectStore;
import io.flotilla.net.ConnectionLimit;
import io.flotilla.port.AllowedHosts;
import io.flotilla.port.ConnectionPlaces;
import io.flotilla.s3.transport.BlockingServer;
import io.flotilla.tls.TlsFiles;
import io.flotilla.traffic.RequestListener;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Listens for S3 clients. It is a service only so that it is stopped with the node. Thread-safe. */
public final class S3Port implements Service {
  /** A full port accepts these too, because only a request shows whether its user may displace another. */
  public static final int SPARE_CONNECTIONS = 4;
  private static final Logger LOG = LoggerFactory.getLogger(S3Port.class);

  private final BlockingServer server;

  /** Throws an {@link IllegalArgumentException} if the port or a file of TLS cannot be used. */
  public S3Port(S3Settings settings, AllowedHosts hosts, ObjectStore store, S3Keys keys, S3Health health, S3Events events,
      RequestListener requests, BooleanSupplier admitsClients) {
    ConnectionLimit limit = new ConnectionLimit(S3Settings.MAX_CONNECTIONS,
        open -> settings.connections().holdUpTo(open) + SPARE_CONNECTIONS, System::nanoTime);
    ConnectionPlaces places = new ConnectionPlaces(S3Settings.MAX_CONNECTIONS, settings.connections());
    HostNames names = new HostNames(settings.domain(), hosts.forPort(settings.tls().isPresent()), store);
    try {
      server = new BlockingServer(new InetSocketAddress(settings.host(), settings.port()), settings.tls().map(TlsFiles::new), limit,
          places, settings.withLargeBuffers(), settings.silenceTimeout(),
          new S3Handler(store, names, keys, health, events, requests), admitsClients);
    } catch (IOException unusable) {
      throw new IllegalArgumentException("port %d of %s, for S3 clients, cannot be used: %s"
          .formatted(settings.port(), settings.host(), unusable.getMessage()), unusable);
    }
    LOG.info("Serving S3 clients at {}:{}{}", settings.host(), port(), settings.tls().isPresent() ? " with TLS" : "");
  }

  /** The real number, also if the settings have 0. */
  public int port() {
    return server.port();
  }

  /** Running requests get a few seconds to finish. So stop the port before the store. */
  @Override
  public CompletionStage<?> stop() {
    return server.stop();
  }
}
