package io.flotilla.cli.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TheatreServerTest {
  @ParameterizedTest
  @CsvSource({"localhost:8079, 200", "127.0.0.1, 200", "localhost.evil.example, 400"})
  void onlyRequestsToLoopbackAreAnswered(String host, int status) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), URI.create(TheatreServer.start(0)).getPort())) {
      socket.getOutputStream().write("GET / HTTP/1.1\r\nHost: %s\r\nConnection: close\r\n\r\n".formatted(host).getBytes(StandardCharsets.UTF_8));
      assertThat(socket.getInputStream()).asString(StandardCharsets.UTF_8).startsWith("HTTP/1.1 " + status);
    }
  }
}
