package io.flotilla.persistence.rocksdb;

import com.typesafe.config.Config;
import io.flotilla.persistence.rocksdb.JournalStore.Append;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.dispatch.Futures;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.journal.Tagged;
import org.apache.pekko.persistence.journal.japi.AsyncWriteJournal;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Future;
import scala.jdk.javaapi.CollectionConverters;
import scala.jdk.javaapi.FutureConverters;

/**
 * The journal plugin {@code flotilla.persistence.journal}. Translates between Pekko's plugin API and {@link JournalStore}. If an event cannot be
 * serialized, only its own write is rejected. If the database fails, the whole request fails.
 */
public final class RocksJournal extends AsyncWriteJournal {
  private final RocksPersistence persistence;
  private final PluginSettings settings;
  private final JournalStore store;
  private final Serialization serialization;
  private final ExecutionContext replays;

  /** Called by Pekko with the plugin's configuration block, and its path. */
  public RocksJournal(Config config, String pluginId) {
    ExtendedActorSystem system = (ExtendedActorSystem) context().system();
    persistence = RocksPersistence.get(system);
    settings = new PluginSettings(system.settings().config(), config, pluginId);
    store = persistence.journal();
    serialization = SerializationExtension.get(system);
    replays = system.dispatchers().lookup(config.getString("replay-dispatcher"));
  }

  @Override
  public Future<Iterable<Optional<Exception>>> doAsyncWriteMessages(Iterable<AtomicWrite> writes) {
    settings.throwIfRefused();
    List<Append> appends = new ArrayList<>();
    List<Optional<Exception>> results = new ArrayList<>();
    for (AtomicWrite write : writes) {
      results.add(encode(write, appends));
    }
    CompletableFuture<Void> written =
        appends.isEmpty() ? CompletableFuture.completedFuture(null) : store.write(appends);
    return FutureConverters.asScala(written.thenApply(_ -> results));
  }

  /** Adds all events of a write. If one cannot be serialized, adds none and returns the reason. */
  private Optional<Exception> encode(AtomicWrite write, List<Append> appends) {
    try {
      List<Append> events = new ArrayList<>();
      for (PersistentRepr event : CollectionConverters.asJava(write.payload())) {
        // Tags are for queries, which this journal does not offer. Pekko has no serializer for them.
        PersistentRepr untagged = event.payload() instanceof Tagged tagged ? event.withPayload(tagged.payload()) : event;
        events.add(new Append(event.persistenceId(), event.sequenceNr(), serialization.serialize(untagged).get()));
      }
      appends.addAll(events);
      return Optional.empty();
    } catch (Exception e) {
      return Optional.of(e);
    }
  }

  @Override
  public Future<Void> doAsyncDeleteMessagesTo(String persistenceId, long toSequenceNr) {
    settings.throwIfRefused();
    return FutureConverters.asScala(store.deleteUpTo(persistenceId, toSequenceNr));
  }

  @Override
  public Future<Void> doAsyncReplayMessages(
      String persistenceId, long fromSequenceNr, long toSequenceNr, long max, Consumer<PersistentRepr> replayed) {
    settings.throwIfRefused();
    return Futures.future(() -> {
      persistence.replay(persistenceId, fromSequenceNr, toSequenceNr, max, replayed);
      return null;
    }, replays);
  }

  @Override
  public Future<Long> doAsyncReadHighestSequenceNr(String persistenceId, long fromSequenceNr) {
    settings.throwIfRefused();
    // An actor may restart while its last write is still queued. Without that write, it would use the same sequence numbers again.
    return FutureConverters.asScala(
        store.flushed().thenApply(_ -> store.highestSequenceNr(persistenceId)));
  }
}
