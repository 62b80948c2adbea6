package io.flotilla.scenarios.counter;

import io.flotilla.cluster.node.Service;
import io.flotilla.node.Port;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A TCP port that tells each client the counter's value, and closes the connection. It is a service only so that it is stopped. */
final class CounterPort implements Service {
  private static final Logger LOG = LoggerFactory.getLogger(CounterPort.class);
  private static final int BACKLOG = 50;

  private final ServerSocket socket;

  CounterPort(Port port, CounterService counter) {
    try {
      socket = new ServerSocket(port.number(), BACKLOG, InetAddress.getByName(port.host()));
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
    Thread.ofVirtual().start(() -> serve(counter));
  }

  private void serve(CounterService counter) {
    while (!socket.isClosed()) {
      try (Socket client = socket.accept()) {
        String value = counter.read().toCompletableFuture().join().map(String::valueOf).orElse("unavailable");
        client.getOutputStream().write((value + "\n").getBytes(StandardCharsets.UTF_8));
      } catch (IOException failure) {
        LOG.debug("A connection to the counter has failed", failure);
      }
    }
  }

  @Override
  public CompletionStage<?> stop() {
    try {
      socket.close();
      LOG.info("The counter's port is closed");
      return CompletableFuture.completedFuture(null);
    } catch (IOException failure) {
      return CompletableFuture.failedFuture(failure);
    }
  }
}
