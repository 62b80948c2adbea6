package io.flotilla.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.stream.Stream;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.event.Logging;
import org.apache.pekko.testkit.javadsl.TestKit;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Pekko gives up the start of an actor system after a few seconds, which a busy machine may need to load classes. */
@Tag("slow")
@Tag("cluster")
class SlowStartTest {
  /** A logger that needs longer for its start than Pekko allows by default. */
  public static final class SlowLogger extends AbstractActor {
    private static final Duration DELAY = Duration.ofSeconds(6);

    @Override
    public Receive createReceive() {
      return receiveBuilder().match(Logging.InitializeLogger.class, _ -> answerLate()).matchAny(_ -> {}).build();
    }

    private void answerLate() {
      getContext().getSystem().scheduler()
          .scheduleOnce(DELAY, getSender(), Logging.loggerInitialized(), getContext().getDispatcher(), ActorRef.noSender());
    }
  }

  /** Leaves out the system properties, because the build makes the actor systems of all tests patient with them. */
  static Stream<Named<Config>> systems() {
    return Stream.of(Named.of("a node", ConfigFactory.parseResources("flotilla-node.conf")),
        Named.of("a Java client", ConfigFactory.defaultReference().getConfig("flotilla.kv.client.system")));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("systems")
  void theStartWaitsForTheLoggerAndForThePort(Config own) {
    Config slow = ConfigFactory.parseString("""
        pekko { actor.provider = local, loglevel = WARNING, loggers = ["%s"] }""".formatted(SlowLogger.class.getName()));
    Config defaults = ConfigFactory.defaultReferenceUnresolved();

    ActorSystem system = ActorSystem.create("slow", slow.withFallback(own).withFallback(defaults).resolve());
    Config inForce = system.settings().config();
    TestKit.shutdownActorSystem(system);

    assertThat(inForce.getDuration("pekko.remote.artery.bind.bind-timeout")).isGreaterThan(SlowLogger.DELAY);
  }
}
