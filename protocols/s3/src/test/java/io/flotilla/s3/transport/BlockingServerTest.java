package io.flotilla.s3.transport;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.net.Allowance;
import io.flotilla.net.ConnectionLimit;
import io.flotilla.port.ConnectionPlaces;
import io.flotilla.port.ResponseHead;
import io.flotilla.testing.Authority;
import io.flotilla.tls.TlsFiles;
import io.flotilla.traffic.ClientAddress;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import javax.net.SocketFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

@Timeout(60)
class BlockingServerTest {
  private static final Duration LONG = Duration.ofMinutes(5);
  private static final Duration SHORT = Duration.ofMillis(500);
  private static final byte[] MEBIBYTE = new byte[1 << 20];

  private final List<Socket> sockets = new ArrayList<>();
  private final CompletableFuture<IOException> failure = new CompletableFuture<>();
  private final List<ClientAddress> lateHeads = new CopyOnWriteArrayList<>();
  private Optional<TlsFiles> tls = Optional.empty();
  private BlockingServer server;

  private void start(Duration silenceTimeout) throws IOException {
    server = new BlockingServer(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), tls,
        new ConnectionLimit("test", () -> 2, System::nanoTime), new ConnectionPlaces("test", new Allowance.Fixed(2)),
        1, silenceTimeout, new BlockingServer.Handler() {
          @Override
          public void handle(Exchange exchange) {
            try {
              answer(exchange);
            } catch (IOException e) {
              failure.complete(e);
            }
          }

          @Override
          public void onHeadTimedOut(ClientAddress client) {
            lateHeads.add(client);
          }
        }, () -> true);
  }

  private static void answer(Exchange exchange) throws IOException {
    boolean _ = exchange.maybeTakePlace("user");
    switch (exchange.malformation().isPresent() ? "/refuse" : exchange.target()) {
      case "/refuse" -> exchange.respond(new ResponseHead(400).with("Why", "a\r\nb"), "no".getBytes(UTF_8));
      case "/endless" -> {
        OutputStream body = exchange.respond(new ResponseHead(200), 1L << 50);
        while (true) {
          body.write(MEBIBYTE);
        }
      }
      default -> exchange.respond(new ResponseHead(200), exchange.body().readAllBytes());
    }
  }

  @AfterEach
  void stop() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
    server.stop().toCompletableFuture().join();
  }

  private Socket connect(String text) throws IOException {
    SocketFactory factory = tls.isPresent() ? tls.get().context().getSocketFactory() : SocketFactory.getDefault();
    sockets.add(factory.createSocket(InetAddress.getLoopbackAddress(), server.port()));
    return send(sockets.getLast(), text);
  }

  private static Socket send(Socket socket, String text) throws IOException {
    socket.getOutputStream().write(text.replace("\n", "\r\n").getBytes(UTF_8));
    return socket;
  }

  private static void expect(Socket socket, String text) throws IOException {
    String expected = text.replace("\n", "\r\n");
    assertThat(socket.getInputStream().readNBytes(expected.length())).asString(UTF_8).isEqualTo(expected);
  }

  private static void expectRefusal(Socket socket) throws IOException {
    expect(socket, "HTTP/1.1 400 Bad Request\nWhy: a  b\nContent-Length: 2\nConnection: close\n\nno");
    assertThat(socket.getInputStream()).isEmpty();
  }

  private Socket beginUpload() throws IOException {
    Socket socket = connect("PUT / HTTP/1.1\nExpect: 100-continue\nContent-Length: 2\n\n");
    expect(socket, "HTTP/1.1 100 Continue\n\n");
    return socket;
  }

  @Test
  void pipelinedRequestsAreAnsweredInOrderHoweverTheyAreCut() throws IOException {
    start(LONG);
    Socket socket = connect("");
    socket.setTcpNoDelay(true);
    String requests = String.join("", "PUT / HTTP/1.1\nContent-Length: 2\n\nab", "HEAD /refuse HTTP/1.1\n\n",
        "PUT / HTTP/1.1\nTransfer-Encoding: chunked\n\n1\nc\n2\nde\n0\n\n");

    for (int step = 1; step <= requests.length(); step++) {
      for (int at = 0; at < requests.length(); at += step) {
        send(socket, requests.substring(at, Math.min(requests.length(), at + step)));
      }
      expect(socket, "HTTP/1.1 200 OK\nContent-Length: 2\n\nabHTTP/1.1 400 Bad Request\nWhy: a  b\nContent-Length: 2\n\n"
          + "HTTP/1.1 200 OK\nContent-Length: 3\n\ncde");
    }
  }

  @Test
  void aLargeBodyPassesInBothDirections() throws IOException {
    start(LONG);

    echoLargeBody();
  }

  private void echoLargeBody() throws IOException {
    byte[] bytes = new byte[20_000_001];
    new SplittableRandom(1).nextBytes(bytes);
    Socket socket = connect("PUT / HTTP/1.1\nContent-Length: 20000001\n\n");
    socket.getOutputStream().write(bytes);

    expect(socket, "HTTP/1.1 200 OK\nContent-Length: 20000001\n\n");
    assertThat(Arrays.mismatch(socket.getInputStream().readNBytes(bytes.length), bytes)).isEqualTo(-1);
  }

  @Test
  void aRefusalComesWithoutContinueAndSurvivesTheUnreadBody() throws IOException {
    start(LONG);

    sendRefusedBody();
  }

  private void sendRefusedBody() throws IOException {
    Socket socket = connect("PUT /refuse HTTP/1.1\nExpect: 100-continue\nContent-Length: " + (32 << 20) + "\n\n");
    for (int sent = 0; sent < 32; sent++) {
      socket.getOutputStream().write(MEBIBYTE);
    }

    expectRefusal(socket);
  }

  @Test
  void tlsCarriesLargeBodiesAndEarlyRefusals(@TempDir Path folder) throws Exception {
    tls = Optional.of(new TlsFiles(Authority.create(folder).issue("node", "node")));
    start(LONG);

    echoLargeBody();
    sendRefusedBody();
  }

  static Stream<String> malformedHeaders() {
    return Stream.of("a: b\n".repeat(501), "a: " + "b".repeat(40_000) + "\n", "Content-Length: 1\nContent-Length: 2\n", "a b\n");
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("malformedHeaders")
  void aMalformedRequestEndsItsConnection(String headers) throws IOException {
    start(LONG);

    expectRefusal(connect("PUT / HTTP/1.1\n" + headers + "\n"));
  }

  @ParameterizedTest
  @CsvSource({"/, the client sends", "/endless, the client reads no more"})
  void aSilentClientReleasesItsHandler(String path, String reason) throws IOException {
    start(SHORT);
    connect("PUT " + path + " HTTP/1.1\nContent-Length: 2\n\na");

    assertThat(failure.join()).isInstanceOf(SocketTimeoutException.class).hasMessageStartingWith(reason);
  }

  @Test
  void anIncompleteHeadTimesOutAndIsReportedUnlikeAnIdleConnection() throws IOException {
    start(SHORT);
    Socket slow = connect("GET / HT");
    ClientAddress address = ClientAddress.of(slow.getLocalSocketAddress());

    assertThat(slow.getInputStream()).isEmpty();
    assertThat(connect("").getInputStream()).isEmpty();
    assertThat(lateHeads).containsExactly(address);
  }

  @Test
  void atTheLimitOnlyAnUnusedConnectionMakesRoom() throws IOException {
    start(LONG);
    Socket trusted = beginUpload();
    Socket unused = connect("");
    beginUpload();

    assertThat(unused.getInputStream()).isEmpty();
    assertThat(connect("").getInputStream()).isEmpty();
    expect(send(trusted, "ab"), "HTTP/1.1 200 OK");
  }

  @Test
  void aStopLetsARunningRequestFinish() throws IOException {
    start(LONG);
    Socket idle = connect("GET / HTTP/1.1\n\n");
    expect(idle, "HTTP/1.1 200 OK\nContent-Length: 0\n\n");
    Socket busy = beginUpload();

    var _ = server.stop();

    assertThat(idle.getInputStream()).isEmpty();
    expect(send(busy, "ab"), "HTTP/1.1 200 OK\nContent-Length: 2\nConnection: close\n\nab");
  }
}
