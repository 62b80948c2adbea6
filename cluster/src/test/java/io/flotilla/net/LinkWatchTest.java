package io.flotilla.net;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class LinkWatchTest {
  private final Logger logger = (Logger) LoggerFactory.getLogger(LinkWatch.class);
  private final ListAppender<ILoggingEvent> log = new ListAppender<>();
  private final ActorTestKit client = ActorTestKit.create("client", ConfigFactory.parseString("""
      flotilla.remoting { silence-timeout = 1 s, max-connections = 10 }
      pekko.actor.provider = remote
      pekko.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
      """).withFallback(TcpTap.CONFIG).withFallback(ConfigFactory.load()));

  @BeforeEach
  void listen() {
    log.list = new CopyOnWriteArrayList<>();
    log.start();
    logger.addAppender(log);
  }

  @AfterEach
  void stop() {
    logger.detachAppender(log);
    client.shutdownTestKit();
  }

  /** A node accepts a connection to another spelling of its address, but never responds. */
  @Test
  void aClientWarnsOnlyAboutTheSilenceOfKnownNodes() throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 100, InetAddress.ofLiteral("127.0.0.1"))) {
      String known = "127.0.0.1:" + silent.getLocalPort();
      String alias = "localhost:" + silent.getLocalPort();
      client.spawn(LinkWatch.create(() -> List.of(known)), LinkWatch.NAME);

      client.createTestProbe().awaitAssert(Duration.ofMinutes(1), () -> {
        List.of(alias, known).forEach(this::sendTo);
        return assertThat(warningsAbout(known)).hasSizeGreaterThan(1);
      });

      assertThat(warningsAbout(alias)).isEmpty();
    }
  }

  private void sendTo(String address) {
    client.system().classicSystem().actorSelection("pekko://flotilla@" + address + "/user").tell("hello", ActorRef.noSender());
  }

  private List<String> warningsAbout(String address) {
    return log.list.stream().map(ILoggingEvent::getFormattedMessage).filter(line -> line.startsWith(address + " has not responded")).toList();
  }
}
