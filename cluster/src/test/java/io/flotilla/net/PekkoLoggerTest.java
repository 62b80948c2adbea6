package io.flotilla.net;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.flotilla.persistence.kryo.MessageRefusal;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.event.Logging;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PekkoLoggerTest {
  @Test
  void onlyAnExpectedRefusalIsNoError() {
    assertThat(afterError(MessageRefusal.expected("early"))).isInstanceOf(Logging.Debug.class);
    assertThat(afterError(MessageRefusal.of("foreign"))).isInstanceOf(Logging.Error.class);
    assertThat(afterError(new IllegalStateException("damaged"))).isInstanceOf(Logging.Error.class);
  }

  @ParameterizedTest
  @CsvSource({"StreamTcpException: The connection has been aborted, false",
      "StreamTcpException: Tcp command [Connect] failed because of java.net.ConnectException, false",
      "StreamTcpException: Tcp command [Connect] failed because of java.net.UnknownHostException, true",
      "SSLHandshakeException: certificate_unknown, true"})
  void aConnectionThatFailsIsAWarningUnlessItsPeerIsMerelyAway(String cause, boolean isWarning) {
    String text = "[outbound connection to [pekko://flotilla@a:1], control stream] Upstream failed, cause: " + cause;

    assertThat(PekkoLogger.withFittingLevel(new Logging.Warning("remoting", getClass(), text)))
        .isInstanceOf(isWarning ? Logging.Warning.class : Logging.Debug.class);
  }

  @ParameterizedTest
  @CsvSource({"flotilla-client, false", "flotilla, true"})
  void aHandshakeWithAnotherSpellingIsAWarningUnlessAClientSendsIt(String sender, boolean isWarning) {
    String text = "Dropping Handshake Request from [pekko://%s@a:1#7] addressed to unknown local address [pekko://flotilla@b:2]".formatted(sender);

    assertThat(PekkoLogger.withFittingLevel(new Logging.Warning("remoting", getClass(), text)))
        .isInstanceOf(isWarning ? Logging.Warning.class : Logging.Debug.class);
  }

  @Test
  void afterTheLoggersStopOnlyErrorsArePrinted() throws Exception {
    ActorSystem system = ActorSystem.create("stopping", PekkoLogger.CONFIG.withFallback(ConfigFactory.defaultReference()));
    system.terminate();
    system.getWhenTerminated().toCompletableFuture().get(1, TimeUnit.MINUTES);

    assertThat(system.eventStream().logLevel()).isEqualTo(Logging.ErrorLevel());
  }

  private Object afterError(Throwable cause) {
    return PekkoLogger.withFittingLevel(new Logging.Error(cause, "remoting", getClass(), "Failed to deserialize"));
  }
}
