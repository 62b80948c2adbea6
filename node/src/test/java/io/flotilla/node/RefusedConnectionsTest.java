package io.flotilla.node;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.net.ConnectionLimit;
import io.flotilla.port.Link;
import io.flotilla.port.RefusedConnections;
import io.flotilla.port.ServerTls;
import io.flotilla.port.TcpServer;
import io.flotilla.port.loop.EventLoops;
import io.flotilla.testing.Authority;
import io.flotilla.tls.TlsFiles;
import io.flotilla.traffic.ClientPort;
import io.flotilla.traffic.Refusal;
import io.flotilla.traffic.RequestListener;
import io.flotilla.traffic.ServedRequest;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A port with TLS and room for one connection. */
@Timeout(120)
class RefusedConnectionsTest implements RequestListener, TcpServer.Protocol {
  private final EventLoops loops = new EventLoops("test", 1);
  private final BlockingQueue<Refusal> refusals = new LinkedBlockingQueue<>();
  private final BlockingQueue<Link> accepted = new LinkedBlockingQueue<>();
  private int port;

  @BeforeEach
  void listen(@TempDir Path folder) throws IOException, InterruptedException {
    ServerTls tls = new ServerTls(new TlsFiles(Authority.create(folder).issue("node", "node")), false);
    InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    ConnectionLimit limit = new ConnectionLimit("max-connections", () -> 1, System::nanoTime);
    port = new TcpServer(new TcpServer.Setup(loops.all(), address, 8, Optional.of(tls), Optional.of(limit)), this).address().getPort();
  }

  @AfterEach
  void stop() {
    loops.close().toCompletableFuture().join();
  }

  @Test
  void aClientWithoutTlsIsReportedWithoutItsBytes() throws IOException, InterruptedException {
    try (Socket client = connect()) {
      client.getOutputStream().write("GET / HTTP/1.1\r\nAuthorization: secret\r\n\r\n".getBytes(US_ASCII));
      Refusal refusal = refusals.take();
      assertThat(refusal.address().hostAndPort()).endsWith(":" + client.getLocalPort());
      assertThat(refusal.reason()).isEqualTo("the TLS handshake has failed: the client does not use TLS");
      assertThat(refusal.setting()).isEqualTo("tls");
    }
  }

  @Test
  void aConnectionThatMerelyEndsIsNoRefusal() throws IOException, InterruptedException {
    connect().close();
    accepted.take().closed().toCompletableFuture().join();
    loops.close().toCompletableFuture().join();
    assertThat(refusals).isEmpty();
  }

  @Test
  void aConnectionBeyondTheLimitIsReportedWithTheSetting() throws IOException, InterruptedException {
    try (Socket _ = connect()) {
      accepted.take().keepPlace();
      try (Socket second = connect()) {
        Refusal refusal = refusals.take();
        assertThat(refusal.address().hostAndPort()).endsWith(":" + second.getLocalPort());
        assertThat(refusal.setting()).isEqualTo("max-connections");
      }
    }
  }

  private Socket connect() throws IOException {
    return new Socket(InetAddress.getLoopbackAddress(), port);
  }

  @Override
  public RefusedConnections refusedConnections() {
    return RefusedConnections.of(ClientPort.REST, this, "tls");
  }

  @Override
  public CompletionStage<?> serve(Link link) {
    link.channel().pipeline().addLast(new ChannelInboundHandlerAdapter() {
      @Override
      public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
        link.closeNow();
      }
    });
    accepted.add(link);
    return link.closed();
  }

  @Override
  public void onServed(ServedRequest request) {}

  @Override
  public void onRefused(Refusal refusal) {
    refusals.add(refusal);
  }
}
