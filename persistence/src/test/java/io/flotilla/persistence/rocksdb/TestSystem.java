package io.flotilla.persistence.rocksdb;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.testkit.javadsl.TestKit;

/** An actor system that uses a data folder through both plugins. After it is closed, another system can use the folder. */
final class TestSystem implements AutoCloseable {
  private final ActorSystem system;

  private TestSystem(ActorSystem system) {
    this.system = system;
  }

  static TestSystem start(Path directory, String... settings) {
    Config config = ConfigFactory.parseString(String.join("\n", settings))
        .withFallback(ConfigFactory.parseString("""
            flotilla.persistence.directory = "%s"
            flotilla.persistence.memtable-size = 1 MiB
            flotilla.persistence.disk-reserve = 0 B
            pekko.persistence.journal.plugin = "flotilla.persistence.journal"
            pekko.persistence.snapshot-store.plugin = "flotilla.persistence.snapshot-store"
            pekko.actor.allow-java-serialization = off
            pekko.loglevel = WARNING
            # A process that a test starts does not get the build's system properties.
            pekko.logger-startup-timeout = 60 s
            """.formatted(directory)))
        .withFallback(ConfigFactory.load()).resolve();
    return new TestSystem(ActorSystem.create("test", config));
  }

  ActorSystem system() {
    return system;
  }

  ActorRef journal(String pluginId) {
    return Persistence.get(system).journalFor(pluginId, ConfigFactory.empty());
  }

  ActorRef snapshotStore(String pluginId) {
    return Persistence.get(system).snapshotStoreFor(pluginId, ConfigFactory.empty());
  }

  TestKit probe() {
    return new TestKit(system);
  }

  @Override
  public void close() {
    TestKit.shutdownActorSystem(system, scala.jdk.javaapi.DurationConverters.toScala(Duration.ofSeconds(60)), true);
  }
}
