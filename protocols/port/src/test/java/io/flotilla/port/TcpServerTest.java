package io.flotilla.port;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.port.loop.EventLoops;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.SocketChannelConfig;
import io.netty.channel.socket.nio.NioChannelOption;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import jdk.net.ExtendedSocketOptions;
import org.junit.jupiter.api.Test;

class TcpServerTest {
  @Test
  void theKernelFindsAVanishedClientInThirtySeconds() throws IOException {
    CompletableFuture<SocketChannelConfig> accepted = new CompletableFuture<>();
    InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    EventLoops loops = new EventLoops("test", 1);
    TcpServer server = new TcpServer(new TcpServer.Setup(loops.all(), address, 1, Optional.empty(), Optional.empty()), link -> {
      accepted.complete(link.channel().config());
      return link.closed();
    });

    try (Socket _ = new Socket(address.getAddress(), server.address().getPort())) {
      SocketChannelConfig socket = accepted.join();
      int idleSeconds = socket.getOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE));
      int intervalSeconds = socket.getOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPINTERVAL));
      int probes = socket.getOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPCOUNT));

      assertThat(socket.getOption(ChannelOption.SO_KEEPALIVE)).isTrue();
      assertThat(idleSeconds + probes * intervalSeconds).isEqualTo(30);
    } finally {
      loops.close().toCompletableFuture().join();
    }
  }

  @Test
  void closingOnePortEndsItsConnectionsAndLeavesTheLoopsToTheOthers() throws IOException {
    InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    EventLoops loops = new EventLoops("test", 1);
    TcpServer.Setup setup = new TcpServer.Setup(loops.all(), address, 1, Optional.empty(), Optional.empty());
    TcpServer.Protocol greeting = link -> {
      var _ = link.channel().writeAndFlush(Unpooled.wrappedBuffer(new byte[] {7}));
      return link.closed();
    };
    TcpServer closed = new TcpServer(setup, greeting);
    TcpServer other = new TcpServer(setup, greeting);
    int port = closed.address().getPort();
    try (Socket client = new Socket(address.getAddress(), port)) {
      assertThat(client.getInputStream().read()).isEqualTo(7);

      closed.close().toCompletableFuture().join();

      assertThat(client.getInputStream().read()).isEqualTo(-1);
      assertThatThrownBy(() -> new Socket(address.getAddress(), port).close()).isInstanceOf(ConnectException.class);
      try (Socket next = new Socket(address.getAddress(), other.address().getPort())) {
        assertThat(next.getInputStream().read()).isEqualTo(7);
      }
    } finally {
      loops.close().toCompletableFuture().join();
    }
  }
}
