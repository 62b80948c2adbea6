package io.flotilla.node.link;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.flotilla.cluster.links.LinkProtocol;
import io.flotilla.persistence.kryo.KryoSerializer;
import io.flotilla.persistence.kryo.MessageGate;
import io.flotilla.persistence.kryo.MessageRefusal;
import io.flotilla.port.loop.EventLoops;
import io.flotilla.tls.RemotingTls;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** An actor system with remoting, event loops and links, but no other part of a node. */
final class LinkedSystem implements AutoCloseable {
  static final long CLUSTER = 0x1234_5678_9abc_def0L;
  /** The path of the actor whose messages {@link #received} has. */
  static final String EAR = "/user/ear";
  static final Duration PATIENCE = Duration.ofMinutes(1);

  private record Stamp(long clusterId) implements MessageGate {
    @Override
    public OptionalLong stamp() {
      return OptionalLong.of(clusterId);
    }

    @Override
    public Optional<MessageRefusal> refusalOf(Object message, OptionalLong stamp) {
      return stamp.equals(stamp()) ? Optional.empty() : Optional.of(MessageRefusal.of("another stamp"));
    }
  }

  final BlockingQueue<Object> received = new LinkedBlockingQueue<>();
  final EventLoops loops = new EventLoops("test-loop", 2);
  final ActorSystem<Void> system;
  final NodeLinks links;
  final String address;

  LinkedSystem(String settings) {
    Config base = ConfigFactory.parseString(settings).withFallback(ConfigFactory.parseString("""
            pekko.actor.provider = remote
            pekko.loglevel = OFF
            pekko.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
            """))
        .withFallback(ConfigFactory.parseResources("flotilla-node.conf")).withFallback(ConfigFactory.load()).resolve();
    Config config = RemotingTls.configFor(base).withFallback(base);
    CompletableFuture<NodeLinks> started = new CompletableFuture<>();
    system = ActorSystem.create(guardian(started), "flotilla", ActorSystemSetup.create(BootstrapSetup.create(config), loops));
    links = resultOf(started);
    address = addressOf(system);
  }

  private Behavior<Void> guardian(CompletableFuture<NodeLinks> started) {
    return Behaviors.setup(context -> {
      ActorSystem<?> own = context.getSystem();
      KryoSerializer.install(own, new Stamp(CLUSTER));
      NodeLinks opened = new NodeLinks(own, addressOf(own), LinkSettings.from(own.settings().config(), "127.0.0.1").orElseThrow());
      context.spawn(opened.answering(), LinkProtocol.NAME);
      context.spawn(Behaviors.receiveMessage(message -> {
        received.add(message);
        return Behaviors.same();
      }), "ear");
      started.complete(opened);
      return Behaviors.empty();
    });
  }

  private static String addressOf(ActorSystem<?> system) {
    return "127.0.0.1:" + system.address().getPort().orElseThrow();
  }

  int linkPort() {
    return resultOf(LinkProtocol.ask(system, address, PATIENCE)).orElseThrow().port();
  }

  /** A test's timeout cannot interrupt a {@code join()}. */
  <T> T resultOf(CompletionStage<T> stage) {
    return assertThat(stage).as(system::printTree).succeedsWithin(PATIENCE).actual();
  }

  /** Repeats the attempt until a link takes the message. */
  void sendByLink(String to, Object message) {
    await(() -> links.maybeSend(to, EAR, message));
  }

  /** The caller's test must have a timeout. */
  static void await(BooleanSupplier condition) {
    while (!condition.getAsBoolean()) {
      LockSupport.parkNanos(Duration.ofMillis(5).toNanos());
      assertThat(Thread.currentThread().isInterrupted()).as("the test has timed out").isFalse();
    }
  }

  @Override
  public void close() {
    system.terminate();
    resultOf(system.getWhenTerminated());
    resultOf(loops.close());
  }
}
