package io.flotilla.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.slf4j.event.Level.DEBUG;
import static org.slf4j.event.Level.ERROR;
import static org.slf4j.event.Level.WARN;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.core.joran.spi.JoranException;
import com.typesafe.config.ConfigFactory;
import io.flotilla.http.RefusedException;
import io.flotilla.http.access.AuditLog;
import io.flotilla.http.cluster.LogLevels;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.event.Logging;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LogbackLevelsTest {
  private static final String PEER = "io.flotilla.raft.actor.RaftPeer";
  private static final String PEKKO = "org.apache.pekko";
  private static final Duration TIME = Duration.ofMinutes(1);

  private final LoggerContext loggers = new LoggerContext();
  private final List<CompletableFuture<?>> timers = new ArrayList<>();
  private final ActorSystem system = ActorSystem.create("levels",
      ConfigFactory.parseString("pekko { actor.provider = local, loglevel = WARNING, logger-startup-timeout = 60 s }"));
  private LogLevels levels;

  @BeforeEach
  void configure() {
    loggers.getLogger("ROOT").setLevel(Level.INFO);
    loggers.getLogger(PEKKO).setLevel(Level.WARN);
    List.of(PEER, "io.flotilla.s3.Call", "io.flotilla.store.Call").forEach(loggers::getLogger);
    levels = new LogbackLevels(loggers, system, _ -> {
      timers.add(new CompletableFuture<>());
      return timers.getLast();
    });
  }

  @AfterEach
  void stop() {
    var _ = system.terminate();
    system.getWhenTerminated().toCompletableFuture().join();
  }

  @Test
  void aSecondChangeReplacesTheFirstAndReturnsToTheConfiguredLevel() {
    levels.change(PEER, DEBUG, TIME);
    levels.change("i.f.raft.actor.RaftPeer", ERROR, TIME);
    assertThat(timers.getFirst()).isCancelled();
    assertThat(levelOf(PEER)).isEqualTo(Level.ERROR);

    timers.getLast().complete(null);
    assertThat(loggers.getLogger(PEER).getLevel()).isNull();
    assertThat(levels.changes()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void overlappingChangesEndInEitherOrder(int first) {
    levels.change("io.flotilla", WARN, TIME);
    levels.change("all", DEBUG, TIME);
    assertThat(levelOf(PEER)).isEqualTo(Level.WARN);

    timers.get(first).complete(null);
    assertThat(levelOf(PEER)).isEqualTo(first == 0 ? Level.DEBUG : Level.WARN);
    timers.get(1 - first).complete(null);
    assertThat(levelOf(PEER)).isEqualTo(Level.INFO);
  }

  @Test
  void anUnknownOrAmbiguousNameIsRefusedAndCreatesNoLogger() {
    int known = loggers.getLoggerList().size();
    for (String name : List.of("io.flotila", "io.flot.raft", "io.f", "io.flotilla.", "", "i.f.s.Call")) {
      assertThatThrownBy(() -> levels.change(name, DEBUG, TIME), name).isInstanceOf(RefusedException.class);
    }
    assertThat(loggers.getLoggerList()).hasSize(known);
    assertThat(levels.changes()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"all", "ROOT"})
  void debugForAllLeavesOutTheLibraries(String name) {
    levels.change(name, DEBUG, TIME);

    assertThat(List.of(PEER, "io.netty.channel", PEKKO)).map(this::levelOf).containsExactly(Level.DEBUG, Level.INFO, Level.WARN);
  }

  @Test
  void pekkosFilterOpensWhileOneOfItsLoggersIsChanged() {
    levels.change(PEKKO, DEBUG, TIME);
    assertThat(system.eventStream().logLevel()).isEqualTo(Logging.DebugLevel());

    levels.reset();
    assertThat(system.eventStream().logLevel()).isEqualTo(Logging.WarningLevel());
    assertThat(levelOf(PEKKO)).isEqualTo(Level.WARN);
  }

  @Test
  void noChangeTurnsTheAuditLogOff() {
    levels.change("all", ERROR, TIME);
    levels.change("flotilla", ERROR, TIME);

    assertThatThrownBy(() -> levels.change("f.audit", WARN, TIME)).isInstanceOf(RefusedException.class);
    assertThat(levelOf(AuditLog.LOGGER)).isEqualTo(Level.INFO);
  }

  @Test
  void theConfiguredLevelDoesNotTurnTheAuditLogOff() throws JoranException {
    LoggerContext ofNode = new LoggerContext();
    ofNode.putProperty("flotilla.log.level", "ERROR");
    JoranConfigurator configurator = new JoranConfigurator();
    configurator.setContext(ofNode);
    configurator.doConfigure(LogbackLevels.class.getResource("/logback.xml"));

    assertThat(ofNode.getLogger(PEER).getEffectiveLevel()).isEqualTo(Level.ERROR);
    assertThat(ofNode.getLogger(AuditLog.LOGGER).getEffectiveLevel()).isEqualTo(Level.INFO);
  }

  @Test
  void noChangeOutlivesTheActorSystem() {
    levels.change("all", ERROR, TIME);
    stop();

    assertThatThrownBy(() -> levels.change("all", DEBUG, TIME)).isInstanceOf(RefusedException.class);
    assertThat(levelOf(PEER)).isEqualTo(Level.INFO);
  }

  private Level levelOf(String logger) {
    return loggers.getLogger(logger).getEffectiveLevel();
  }
}
