package io.flotilla.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.port.ServerTls;
import io.flotilla.port.TcpServer;
import io.flotilla.port.loop.EventLoops;
import io.flotilla.testing.Authority;
import io.flotilla.tls.TlsFiles;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The handshakes of a port wait for their own threads, which this test holds. */
@Timeout(120)
class TlsLayerTest {
  private static final int SENT_BYTES = 32 << 20;

  @TempDir
  private Path folder;
  private final EventLoops loops = new EventLoops("test", 1);
  private final CompletableFuture<Void> release = new CompletableFuture<>();
  private final AtomicLong readBytes = new AtomicLong();
  private final CompletableFuture<Channel> accepted = new CompletableFuture<>();
  private TlsFiles files;
  private int port;

  @BeforeEach
  void listen() throws IOException, InterruptedException {
    files = new TlsFiles(Authority.create(folder).issue("node", "node"));
    loops.all().handshakes().execute(release::join);
    InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    port = new TcpServer(new TcpServer.Setup(loops.all(), address, 8, Optional.of(new ServerTls(files, false)), Optional.empty()),
        link -> {
          link.channel().pipeline().addFirst(new Counter()).addLast(new Echo());
          accepted.complete(link.channel());
          return link.closed();
        }).address().getPort();
  }

  @AfterEach
  void stop() {
    release.complete(null);
    loops.close().toCompletableFuture().join();
  }

  @Test
  void aWaitingHandshakeLeavesTheLoopFreeAndEndsLater() throws IOException {
    try (Socket client = files.context().getSocketFactory().createSocket("localhost", port)) {
      byte[] sent = new byte[1 << 20];
      new Random(1).nextBytes(sent);
      CompletableFuture<byte[]> echoed = CompletableFuture.supplyAsync(() -> exchange(client, sent), Thread::startVirtualThread);
      awaitOnLoop(() -> readBytes.get() > 0);
      assertThat(echoed).isNotDone();

      release.complete(null);

      assertThat(echoed.join()).isEqualTo(sent);
    }
  }

  @Test
  void bytesBehindAWaitingHandshakeStayInTheKernel() throws IOException {
    try (Socket client = new Socket(InetAddress.getLoopbackAddress(), port)) {
      SSLEngine engine = files.context().createSSLEngine();
      engine.setUseClientMode(true);
      ByteBuffer hello = ByteBuffer.allocate(SENT_BYTES);
      engine.wrap(ByteBuffer.allocate(0), hello);
      while (hello.remaining() > 5 + 0x1000) { // Records of application data.
        hello.put(new byte[] {23, 3, 3, 0x10, 0}).put(new byte[0x1000]);
      }
      Thread.startVirtualThread(() -> writeUntilClosed(client, hello.array()));

      awaitOnLoop(() -> !accepted.join().config().isAutoRead());
      for (int turn = 0; turn < 1000; turn++) {
        awaitOnLoop(() -> true);
      }

      assertThat(readBytes.get()).isLessThan(256 << 10);
    }
  }

  /** Each check is in a new turn of the loop, after a look at the sockets. */
  private void awaitOnLoop(BooleanSupplier condition) {
    accepted.join();
    boolean isMet = false;
    while (!isMet) {
      isMet = loops.all().loops().schedule(condition::getAsBoolean, 0, TimeUnit.SECONDS).syncUninterruptibly().getNow();
    }
  }

  private static byte[] exchange(Socket client, byte[] sent) {
    try {
      client.getOutputStream().write(sent);
      return client.getInputStream().readNBytes(sent.length);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void writeUntilClosed(Socket client, byte[] bytes) {
    try {
      client.getOutputStream().write(bytes);
    } catch (IOException _) {
      // The test has ended.
    }
  }

  private final class Counter extends ChannelInboundHandlerAdapter {
    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
      readBytes.addAndGet(((ByteBuf) bytes).readableBytes());
      context.fireChannelRead(bytes);
    }
  }

  private static final class Echo extends ChannelInboundHandlerAdapter {
    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
      var _ = context.writeAndFlush(bytes);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      var _ = context.close();
    }
  }
}
