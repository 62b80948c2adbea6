package io.flotilla.cli.files;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** An HTTP proxy on loopback. Each tunnel leads to the same server, whichever host the request names. */
final class MockProxy implements AutoCloseable {
  /** The request lines and headers that it has received. */
  final List<String> lines = new CopyOnWriteArrayList<>();
  volatile int status = 200;

  private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.ofLiteral("127.0.0.1"));
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final InetSocketAddress target;

  MockProxy(InetSocketAddress target) throws IOException {
    this.target = target;
    var _ = threads.submit(() -> {
      while (true) {
        Socket client = listener.accept();
        var _ = threads.submit(() -> tunnel(client));
      }
    });
  }

  String address() {
    return "127.0.0.1:" + listener.getLocalPort();
  }

  /** The reader takes no byte of the tunnel, because the client first waits for the response. */
  private long tunnel(Socket client) throws IOException {
    try (client; Socket server = new Socket(target.getAddress(), target.getPort())) {
      new BufferedReader(new InputStreamReader(client.getInputStream(), US_ASCII)).lines()
          .takeWhile(line -> !line.isEmpty()).forEach(lines::add);
      client.getOutputStream().write("HTTP/1.1 %s Mock\r\nContent-Length: 0\r\n\r\n".formatted(status).getBytes(US_ASCII));
      var _ = threads.submit(() -> server.getInputStream().transferTo(client.getOutputStream()));
      return client.getInputStream().transferTo(server.getOutputStream());
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
    threads.shutdownNow();
  }
}
