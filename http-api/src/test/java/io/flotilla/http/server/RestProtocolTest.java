package io.flotilla.http.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.flotilla.http.HttpSettings;
import io.flotilla.net.ConnectionPool;
import io.flotilla.net.Memory;
import io.flotilla.os.ProcessLimits;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.ChannelOption;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestProtocolTest {
  @ParameterizedTest
  @CsvSource({"0 B,", "64 KiB, 65536"})
  void theListenerGetsTheSizeOfTheReceiveBuffer(String size, Integer bytes) {
    Config config = ConfigFactory.parseString("flotilla.http.receive-buffer-size = " + size).withFallback(ConfigFactory.load());
    HttpSettings settings = HttpSettings.from(config, ProcessLimits.ofProcess(), new ConnectionPool(new Memory(256 << 20, 256 << 20)));
    ServerBootstrap bootstrap = new ServerBootstrap();

    new RestProtocol(new RestConnection.Shared(settings, null, null, null, null, null), 1).configure(bootstrap);

    assertThat(bootstrap.config().options().get(ChannelOption.SO_RCVBUF)).isEqualTo(bytes);
  }
}
