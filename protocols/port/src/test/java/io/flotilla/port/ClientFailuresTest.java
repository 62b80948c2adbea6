package io.flotilla.port;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslHandler;
import java.nio.charset.StandardCharsets;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.Test;

class ClientFailuresTest {
  @Test
  void aPlaintextRequestToATlsPortStaysOutOfTheLog() throws NoSuchAlgorithmException {
    byte[] request = "GET / HTTP/1.1\r\nAuthorization: secret\r\n\r\n".getBytes(StandardCharsets.UTF_8);
    SSLEngine engine = SSLContext.getDefault().createSSLEngine();
    engine.setUseClientMode(false);
    EmbeddedChannel channel = new EmbeddedChannel(new SslHandler(engine));

    Throwable failure = catchThrowable(() -> channel.writeInbound(Unpooled.wrappedBuffer(request)));
    channel.finishAndReleaseAll();

    assertThat(failure).hasMessageContaining(HexFormat.of().formatHex(request));
    assertThat(ClientFailures.describe(failure)).isEqualTo("the client does not use TLS");
  }
}
