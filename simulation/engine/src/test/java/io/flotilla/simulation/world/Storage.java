package io.flotilla.simulation.world;

import com.typesafe.config.ConfigFactory;
import io.flotilla.codec.Level;
import io.flotilla.persistence.DurableRecord;
import io.flotilla.persistence.FolderLevel;
import io.flotilla.persistence.JournalArchive;
import io.flotilla.persistence.RecordDatabases;
import io.flotilla.persistence.SnapshotArchive;
import io.flotilla.persistence.rocksdb.RecordSpace;
import io.flotilla.persistence.rocksdb.RocksPersistence;
import io.flotilla.raft.actor.FileSnapshotSpool;
import io.flotilla.raft.actor.SnapshotSpool;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.Persistence;

/** All that a node stores for its replicas, on a real disk or on a simulated one. The contract tests use both alike. */
abstract class Storage {
  static final String ID = "replica";
  /** It begins with {@link #ID}. */
  static final String OTHER_ID = "replica2";

  private static final Duration PATIENCE = Duration.ofMinutes(1);

  @FunctionalInterface
  interface Check {
    void run(Storage storage) throws Exception;
  }

  enum Kind {
    REAL, REAL_WITH_SEGMENTS, SIMULATED;

    void run(Path folder, Check check) throws Exception {
      (this == SIMULATED ? new Simulated() : new Real(folder, this == REAL ? Level.FIRST : Level.HIGHEST)).run(check);
    }
  }

  final BlockingQueue<Object> replies = new LinkedBlockingQueue<>();
  ActorSystem system;
  ActorRef inbox;
  RecordDatabases databases;
  JournalArchive journalArchive;
  SnapshotArchive snapshotArchive;
  DurableRecord nodeRecord;
  SnapshotSpool spool;

  abstract void run(Check check) throws Exception;

  /** Ends the node, and starts it again. */
  abstract void reopen();

  abstract Object nextReply() throws InterruptedException;

  /** Sends the request that the function makes of the reply address, and returns the first reply. */
  Object askJournal(Function<ActorRef, Object> request) throws InterruptedException {
    Persistence.get(system).journalFor("", ConfigFactory.empty()).tell(request.apply(inbox), inbox);
    return nextReply();
  }

  Object askSnapshotStore(Object request) throws InterruptedException {
    Persistence.get(system).snapshotStoreFor("", ConfigFactory.empty()).tell(request, inbox);
    return nextReply();
  }

  Behavior<Object> collectReplies() {
    return Behaviors.receiveMessage(reply -> {
      replies.add(reply);
      return Behaviors.same();
    });
  }

  private static final class Real extends Storage {
    private final Path folder;
    private final FolderLevel level = new SimulatedFolderLevel(Level.HIGHEST);

    Real(Path folder, int level) {
      this.folder = folder;
      this.level.raiseTo(level);
    }

    @Override
    void run(Check check) throws Exception {
      open();
      try {
        check.run(this);
      } finally {
        close();
      }
    }

    private void open() {
      system = ActorSystem.create("real", ConfigFactory.parseString("""
          flotilla.persistence { directory = "%s", disk-reserve = 0 B }
          pekko.persistence.journal.plugin = "flotilla.persistence.journal"
          pekko.persistence.snapshot-store.plugin = "flotilla.persistence.snapshot-store"
          pekko.actor.provider = local
          """.formatted(folder)).withFallback(ConfigFactory.load()));
      RocksPersistence persistence = RocksPersistence.get(system);
      persistence.follow(level::level);
      inbox = Adapter.toClassic(Adapter.spawnAnonymous(system, collectReplies()));
      databases = RecordSpace.of(persistence, 0).databases();
      journalArchive = persistence.journalArchive();
      snapshotArchive = persistence.snapshotArchive();
      nodeRecord = persistence.nodeRecord();
      spool = new FileSnapshotSpool(folder.resolve("spool/g1"));
    }

    private void close() {
      system.terminate();
      system.getWhenTerminated().toCompletableFuture().join();
    }

    @Override
    void reopen() {
      close();
      open();
    }

    @Override
    Object nextReply() throws InterruptedException {
      return Objects.requireNonNull(replies.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS), "no reply");
    }
  }

  private static final class Simulated extends Storage {
    private final World world = World.of(1);
    private final Node node = world.addNode("n1", this::open);

    /** Only a fiber may block on the disk. */
    @Override
    void run(Check check) {
      try (world) {
        node.start();
        CompletableFuture<Void> done = new CompletableFuture<>();
        world.kernel().go("check", () -> {
          try {
            check.run(this);
            done.complete(null);
          } catch (Exception failure) {
            done.completeExceptionally(failure);
          }
        });
        world.kernel().await(done);
      }
    }

    private void open(Node started) {
      system = world.kernel().system();
      SimulatedStorage.get(system).keep(ID, started);
      SimulatedStorage.get(system).keep(OTHER_ID, started);
      inbox = Adapter.toClassic(started.spawn(collectReplies(), "inbox"));
      databases = started.disk().records().databasesOf(ID);
      journalArchive = started.disk()::read;
      snapshotArchive = started.disk()::find;
      nodeRecord = started.disk().nodeRecord();
      spool = new MemorySnapshotSpool();
    }

    @Override
    void reopen() {
      node.crash();
      node.start();
    }

    @Override
    Object nextReply() {
      boolean _ = world.kernel().until(() -> !replies.isEmpty(), PATIENCE);
      return replies.remove();
    }
  }
}
