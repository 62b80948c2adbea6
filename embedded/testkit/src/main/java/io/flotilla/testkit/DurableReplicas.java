package io.flotilla.testkit;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import io.flotilla.persistence.rocksdb.PersistenceSettings;
import io.flotilla.persistence.rocksdb.RocksPersistence;
import io.flotilla.raft.Membership;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.actor.FileSnapshotSpool;
import io.flotilla.raft.actor.Network;
import io.flotilla.raft.actor.RaftClock;
import io.flotilla.raft.actor.RaftGroupSettings;
import io.flotilla.raft.actor.ReplicaSpec;
import io.flotilla.raft.machine.StateMachine;
import io.flotilla.testkit.internal.Replicas;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.function.Function;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;

/** Replicas on the journal and the snapshot store of a real node. They share the actor system's RocksDB. */
final class DurableReplicas extends Replicas {
  private static final String JOURNAL_SETTING = "pekko.persistence.journal.plugin";
  private static final String SNAPSHOT_SETTING = "pekko.persistence.snapshot-store.plugin";
  private static final Config DEFAULTS = ConfigFactory.parseString("""
      pekko.persistence.journal.plugin = flotilla.persistence.journal
      pekko.persistence.snapshot-store.plugin = flotilla.persistence.snapshot-store
      # The database outlives each crash, so a sync would only cost time.
      flotilla.persistence { fsync = never, disk-reserve = 0 }
      # A replica's first failure must fail the test.
      flotilla.raft.max-restarts = 0
      # A follower behind the leader's snapshot must restore it, and not catch up from the log.
      flotilla.raft { retain-log-size = 0, log-cache-size = 0 }
      # Messages to crashed replicas are expected.
      pekko.log-dead-letters = off
      # Pekko's limits are a few seconds, which is little on a busy machine.
      pekko.logger-startup-timeout = 60 s
      pekko.actor.testkit.typed { default-timeout = 60 s, system-shutdown-default = 60 s }
      """);

  private final Function<PeerId, StateMachine> machines;
  private final RaftGroupSettings settings;
  private final RocksPersistence persistence;
  private final Path spools;

  DurableReplicas(ActorTestKit testKit, Function<PeerId, StateMachine> machines) {
    super(testKit);
    Config config = testKit.system().settings().config();
    throwUnlessDefault(config, JOURNAL_SETTING);
    throwUnlessDefault(config, SNAPSHOT_SETTING);
    this.machines = machines;
    this.settings = RaftGroupSettings.from(config);
    this.persistence = RocksPersistence.get(testKit.system());
    this.spools = PersistenceSettings.from(config).directory().resolve("spool");
  }

  static Config config(Path folder) {
    return DEFAULTS.withValue("flotilla.persistence.directory", ConfigValueFactory.fromAnyRef(folder.toString()));
  }

  private static void throwUnlessDefault(Config config, String setting) {
    if (!config.getString(setting).equals(DEFAULTS.getString(setting))) {
      throw new IllegalArgumentException("%s = \"%s\": must be %s; use ActorTestKit.create(TestGroup.config(folder))"
          .formatted(setting, config.getString(setting), DEFAULTS.getString(setting)));
    }
  }

  @Override
  protected ReplicaSpec specify(PeerId peer, Membership bootstrap, Network network) {
    return new ReplicaSpec(groupId, peer, bootstrap, settings, () -> machines.apply(peer), network,
        persistence.journalArchive(), persistence.snapshotArchive(),
        new FileSnapshotSpool(spools.resolve(groupId + "-" + peer)), RaftClock.system(), new SplittableRandom());
  }
}
