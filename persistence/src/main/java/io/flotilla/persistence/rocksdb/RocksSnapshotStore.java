package io.flotilla.persistence.rocksdb;

import com.typesafe.config.Config;
import io.flotilla.persistence.SnapshotContent;
import io.flotilla.persistence.StreamedSnapshot;
import io.flotilla.persistence.rocksdb.SnapshotStore.Save;
import io.flotilla.persistence.rocksdb.SnapshotStore.Saved;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.dispatch.Futures;
import org.apache.pekko.persistence.SelectedSnapshot;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.apache.pekko.persistence.serialization.Snapshot;
import org.apache.pekko.persistence.snapshot.japi.SnapshotStore;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import scala.Option;
import scala.concurrent.ExecutionContextExecutor;
import scala.concurrent.Future;
import scala.jdk.javaapi.FutureConverters;
import scala.jdk.javaapi.OptionConverters;

/**
 * The snapshot store plugin {@code flotilla.persistence.snapshot-store}. Translates between Pekko's plugin API and
 * {@link io.flotilla.persistence.rocksdb.SnapshotStore}. Blocking work runs on the plugin's dispatcher.
 */
public final class RocksSnapshotStore extends SnapshotStore {
  private final ExtendedActorSystem system = (ExtendedActorSystem) context().system();
  private final Serialization serialization = SerializationExtension.get(system);
  private final io.flotilla.persistence.rocksdb.SnapshotStore store = RocksPersistence.get(system).snapshots();
  private final ExecutionContextExecutor blocking = context().dispatcher();
  private final PluginSettings settings;
  private final int keep;
  /** By persistence id, completed when its saves in progress have ended. */
  private final Map<String, CompletableFuture<Void>> saves = new ConcurrentHashMap<>();

  /** Called by Pekko with the plugin's configuration block, and its path. */
  public RocksSnapshotStore(Config config, String pluginId) {
    settings = new PluginSettings(system.settings().config(), config, pluginId);
    keep = settings.keepSnapshots();
  }

  @Override
  public Future<Optional<SelectedSnapshot>> doLoadAsync(String persistenceId, SnapshotSelectionCriteria criteria) {
    settings.throwIfRefused();
    return Futures.future(() -> {
      Optional<Saved> saved = store.newest(
          persistenceId, criteria.minSequenceNr(), criteria.maxSequenceNr(), within(criteria));
      return saved.isPresent() ? Optional.of(read(persistenceId, saved.get())) : Optional.empty();
    }, blocking);
  }

  private SelectedSnapshot read(String persistenceId, Saved saved) throws IOException {
    Optional<byte[]> header = saved.manifest().header();
    Object snapshot = header.isPresent()
        ? new StreamedSnapshot(deserialize(header.get()), saved.content())
        : deserialize(saved.content().open(0).readAllBytes());
    Option<Object> attached =
        OptionConverters.toScala(store.metadata(persistenceId, saved.sequenceNr()).map(this::deserialize));
    return SelectedSnapshot.create(
        new SnapshotMetadata(persistenceId, saved.sequenceNr(), saved.manifest().timestamp(), attached), snapshot);
  }

  @Override
  public Future<Void> doSaveAsync(SnapshotMetadata metadata, Object snapshot) {
    settings.throwIfRefused();
    CompletableFuture<Void> start = CompletableFuture.completedFuture(null);
    CompletableFuture<Void> saved = start.thenComposeAsync(_ -> save(metadata, snapshot), blocking);
    CompletableFuture<Void> ended = CompletableFuture.allOf(saved, savesOf(metadata.persistenceId())).exceptionally(_ -> null);
    saves.put(metadata.persistenceId(), ended);
    CompletableFuture<?> _ = ended.thenRun(() -> saves.remove(metadata.persistenceId(), ended));
    return FutureConverters.asScala(saved);
  }

  private CompletableFuture<Void> savesOf(String persistenceId) {
    return saves.getOrDefault(persistenceId, CompletableFuture.completedFuture(null));
  }

  private CompletableFuture<Void> save(SnapshotMetadata metadata, Object snapshot) {
    if (snapshot instanceof StreamedSnapshot(var header, var content)) {
      return save(metadata, Optional.of(serialize(header)), content);
    }
    byte[] content = serialize(snapshot);
    return save(metadata, Optional.empty(), out -> out.write(content));
  }

  private CompletableFuture<Void> save(SnapshotMetadata metadata, Optional<byte[]> header, SnapshotContent content) {
    try {
      Optional<byte[]> attached = OptionConverters.toJava(metadata.metadata()).map(this::serialize);
      return store.save(
          new Save(metadata.persistenceId(), metadata.sequenceNr(), metadata.timestamp(), header, content, attached), keep);
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /** Pekko's {@link Snapshot} stores the id of the serializer with the object. */
  private byte[] serialize(Object object) {
    return serialization.serialize(new Snapshot(object)).get();
  }

  private Object deserialize(byte[] bytes) {
    return serialization.deserialize(bytes, Snapshot.class).get().data();
  }

  @Override
  public Future<Void> doDeleteAsync(SnapshotMetadata metadata) {
    settings.throwIfRefused();
    // Pekko's contract: without a timestamp, the sequence number alone identifies the snapshot.
    Predicate<SnapshotManifest> same =
        manifest -> metadata.timestamp() == 0 || manifest.timestamp() == metadata.timestamp();
    return FutureConverters.asScala(
        store.delete(metadata.persistenceId(), metadata.sequenceNr(), metadata.sequenceNr(), same));
  }

  /** Waits for earlier saves. Otherwise the last snapshot of a removed replica could stay forever, with all its files. */
  @Override
  public Future<Void> doDeleteAsync(String persistenceId, SnapshotSelectionCriteria criteria) {
    settings.throwIfRefused();
    return FutureConverters.asScala(savesOf(persistenceId).thenCompose(_ ->
        store.delete(persistenceId, criteria.minSequenceNr(), criteria.maxSequenceNr(), within(criteria))));
  }

  private static Predicate<SnapshotManifest> within(SnapshotSelectionCriteria criteria) {
    return manifest ->
        manifest.timestamp() >= criteria.minTimestamp() && manifest.timestamp() <= criteria.maxTimestamp();
  }
}
