package io.flotilla.port;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.port.loop.EventLoops;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.SocketChannelConfig;
import io.netty.channel.socket.nio.NioChannelOption;
import java.io.IOException;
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
}
