package io.flotilla.scenarios.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.etcd.wire.Method;
import io.flotilla.port.TcpServer;
import io.flotilla.scenarios.cluster.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A port at its limit of connections. */
@Tag("slow")
@Tag("etcd")
class EtcdFullPortTest {
  private static final String CALL = "POST /v3/kv/range HTTP/1.0\r\nContent-Length: 14\r\n\r\n{\"key\":\"YQ==\"}";

  private final List<Socket> sockets = new ArrayList<>();

  @AfterEach
  void disconnect() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
  }

  @Test
  void newConnectionsServeOnlyProbesUntilAClientLeaves(@TempDir Path folder) throws IOException {
    try (EtcdCluster cluster = EtcdCluster.start(folder.resolve("cluster"), 1, "flotilla.etcd.max-connections=1")) {
      int port = cluster.port("n1");
      try (GrpcClient idle = new GrpcClient(port)) {
        Await.until("the client is served", () -> idle.call(Method.RANGE, "{'key':'YQ=='}").has("header"));
        for (int silent = 0; silent < 2 * TcpServer.SPARE_CONNECTIONS; silent++) {
          var _ = connect(port);
        }

        for (String path : List.of("/livez", "/readyz", "/health", "/metrics")) {
          assertThat(exchange(port, "GET " + path + " HTTP/1.0\r\n\r\n")).as(path).startsWith("HTTP/1.1 200");
        }
        assertThat(exchange(port, CALL)).isEmpty();
        assertThat(exchange(port, "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n")).isEmpty();
        assertThat(idle.call(Method.RANGE, "{'key':'YQ=='}").has("header")).isTrue();
      }
      Await.until("the place is free", () -> exchange(port, CALL).startsWith("HTTP/1.1 200"));
    }
  }

  private Socket connect(int port) throws IOException {
    sockets.add(new Socket(InetAddress.getLoopbackAddress(), port));
    return sockets.getLast();
  }

  private String exchange(int port, String request) throws IOException {
    try (Socket socket = connect(port)) {
      socket.setSoTimeout(60_000);
      socket.getOutputStream().write(request.getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }
}
