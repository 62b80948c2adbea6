package io.flotilla.kv.store;

import com.typesafe.config.ConfigFactory;
import io.flotilla.persistence.RecordDatabases;
import io.flotilla.persistence.rocksdb.RecordSpace;
import io.flotilla.persistence.rocksdb.RocksPersistence;
import java.nio.file.Path;
import java.util.Map;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;

/** The RocksDB databases of a node, for stores that spill. */
final class RealDisk implements AutoCloseable {
  private final ActorTestKit testKit;
  final RecordDatabases databases;

  RealDisk(Path folder) {
    testKit = ActorTestKit.create(ConfigFactory.parseMap(Map.of(
        "flotilla.persistence.directory", folder.toString(), "flotilla.persistence.disk-reserve", "0")));
    databases = RecordSpace.of(RocksPersistence.get(testKit.system()), 0).databases();
  }

  @Override
  public void close() {
    testKit.shutdownTestKit();
  }
}
