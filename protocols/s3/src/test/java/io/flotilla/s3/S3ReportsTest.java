package io.flotilla.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.net.Allowance;
import io.flotilla.net.ConnectionLimit;
import io.flotilla.port.ConnectionPlaces;
import io.flotilla.port.ResponseHead;
import io.flotilla.s3.transport.BlockingServer;
import io.flotilla.s3.transport.ClientWaits;
import io.flotilla.s3.transport.Exchange;
import io.flotilla.s3.wire.S3Target;
import io.flotilla.traffic.ClientAddress;
import io.flotilla.traffic.ClientPort;
import io.flotilla.traffic.ServedRequest;
import io.flotilla.traffic.ServedRequest.Kind;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The reports of a server that reads each body, and answers with an empty one. */
@Timeout(120)
class S3ReportsTest {
  private static final int LARGE_BYTES = 10 << 20;
  private static final String ANSWER = "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n";

  private final BlockingQueue<ServedRequest> served = new LinkedBlockingQueue<>();
  private volatile Duration duration = Duration.ZERO;
  private BlockingServer server;
  private Socket socket;

  @BeforeEach
  void start() throws IOException {
    server = new BlockingServer(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), Optional.empty(),
        new ConnectionLimit("test", () -> 2, System::nanoTime), new ConnectionPlaces("test", new Allowance.Fixed(2)),
        1, Duration.ofMinutes(5), this::handle, () -> true);
    socket = new Socket(InetAddress.getLoopbackAddress(), server.port());
  }

  private void handle(Exchange exchange) throws IOException {
    AtomicLong nanos = new AtomicLong();
    RequestReport report = new RequestReport(served::add, exchange, ClientWaits.IGNORED, nanos::get);
    nanos.set(duration.toNanos());
    exchange.reportTo(report);
    report.onCall("Call", S3Target.parse(exchange.target()));
    try {
      exchange.body().transferTo(OutputStream.nullOutputStream());
      exchange.respond(new ResponseHead(exchange.target().endsWith("failing") ? 503 : 200), new byte[0]);
    } finally {
      report.onEnded(false);
    }
  }

  @AfterEach
  void stop() throws IOException {
    socket.close();
    server.stop().toCompletableFuture().join();
  }

  @Test
  void eachRequestOfAConnectionHasItsOwnKeyAndSizes() throws Exception {
    for (String target : List.of("/b/a%20b?X-Amz-Signature=secret", "/b?prefix=a+b&continuation-token=secret")) {
      send(target, LARGE_BYTES, LARGE_BYTES);
      assertThat(served.take()).isEqualTo(new ServedRequest(ClientPort.S3, Kind.TIMED, "Call", "b/a b", "",
          ClientAddress.of(socket.getLocalSocketAddress()), (long) target.length() + LARGE_BYTES, ANSWER.length(), "200", 0));
    }
  }

  @Test
  void aLongTransferCountsWhileItFlows() throws Exception {
    duration = Duration.ofMinutes(1);
    send("/b/k", 2 * LARGE_BYTES, LARGE_BYTES);
    ServedRequest first = served.take();
    socket.close();
    ServedRequest last = served.take();

    assertThat(first.kind()).isEqualTo(Kind.STREAMED);
    assertThat(last).returns(Kind.WAITING, ServedRequest::kind).returns("disconnected", ServedRequest::status);
    assertThat(first.requestBytes() + last.requestBytes()).isEqualTo((long) "/b/k".length() + LARGE_BYTES);
  }

  @Test
  void aLongTransferThatTheNodeFailsCanBeSlow() throws Exception {
    duration = Duration.ofMinutes(1);
    send("/b/failing", LARGE_BYTES, LARGE_BYTES);
    assertThat(served.take().kind()).isEqualTo(Kind.STREAMED);
    assertThat(served.take()).returns(Kind.TIMED, ServedRequest::kind).returns("503", ServedRequest::status);
  }

  private void send(String target, int statedBytes, int sentBytes) throws IOException {
    socket.getOutputStream().write("PUT %s HTTP/1.1\r\nContent-Length: %d\r\n\r\n".formatted(target, statedBytes).getBytes(UTF_8));
    socket.getOutputStream().write(new byte[sentBytes]);
  }
}
