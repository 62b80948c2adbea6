package io.flotilla.net;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.flotilla.persistence.kryo.MessageRefusal;
import java.util.regex.Pattern;
import org.apache.pekko.event.Logging;
import org.apache.pekko.event.slf4j.Slf4jLogger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.PartialFunction;
import scala.runtime.BoxedUnit;

/**
 * Passes Pekko's log to SLF4J, with the level DEBUG for events that are part of each start and stop. Pekko has no
 * setting for their levels, and an application that embeds a node or a client may use any backend.
 */
public final class PekkoLogger extends Slf4jLogger {
  /**
   * The settings that put this logger into an actor system. With {@code use-slf4j}, Pekko would add its own too. Before this
   * logger starts and after it stops, Pekko prints to standard output. It would warn there of the connections that a stop has aborted.
   */
  public static final Config CONFIG = ConfigFactory.parseString("""
      pekko {
        use-slf4j = off
        stdout-loglevel = ERROR
        loggers = ["%s"]
        logging-filter = "org.apache.pekko.event.slf4j.Slf4jLoggingFilter"
      }
      """.formatted(PekkoLogger.class.getName()));

  /** {@link LinkWatch} reports a peer that stays away. An unknown host or a failure of TLS remains a warning. */
  private static final Pattern PEER_IS_AWAY = Pattern.compile(
      "\\[?[Oo]utbound [a-z ]+ to \\[.*(StreamTcpException(?!.*UnknownHost)|HandshakeTimeoutException)");
  /** Pekko's advice about remote watching, which the cluster client does not use. */
  private static final String NO_CLUSTER = "Pekko Cluster not in use";
  /** A cluster client can find a node's spelling of its address only by trying. If none fits, the client itself warns. */
  private static final String CLIENT_TRIES_A_SPELLING = "Dropping Handshake Request from [pekko://flotilla-client@";

  /** Keeps Pekko's name for this actor's own lines, so that the level of {@code org.apache.pekko} applies to them. */
  @Override
  public Logger log() {
    return LoggerFactory.getLogger(Slf4jLogger.class);
  }

  @Override
  public void aroundReceive(PartialFunction<Object, BoxedUnit> receive, Object message) {
    super.aroundReceive(receive, withFittingLevel(message));
  }

  /** A serializer can drop a message only by an exception, which remoting reports as an error. */
  static Object withFittingLevel(Object event) {
    return switch (event) {
      case Logging.Error error when error.cause() instanceof MessageRefusal refusal && refusal.isExpected() ->
          new Logging.Debug(error.logSource(), error.logClass(), "Dropped a message: " + refusal.getMessage());
      case Logging.Warning warning when isRoutine(String.valueOf(warning.message())) ->
          new Logging.Debug(warning.logSource(), warning.logClass(), warning.message());
      default -> event;
    };
  }

  private static boolean isRoutine(String warning) {
    return PEER_IS_AWAY.matcher(warning).lookingAt() || warning.startsWith(NO_CLUSTER) || warning.startsWith(CLIENT_TRIES_A_SPELLING);
  }
}
