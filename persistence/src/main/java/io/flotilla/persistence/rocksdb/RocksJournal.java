package io.flotilla.persistence.rocksdb;

import com.typesafe.config.Config;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.dispatch.Futures;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.journal.Tagged;
import org.apache.pekko.persistence.journal.japi.AsyncWriteJournal;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Future;
import scala.jdk.javaapi.CollectionConverters;
import scala.jdk.javaapi.FutureConverters;

/**
 * The journal plugin {@code flotilla.persistence.journal}. Translates between Pekko's plugin API and {@link TieredJournal}. If an event cannot be
 * serialized, only its own write is rejected. If the database fails, the whole request fails.
 */
public final class RocksJournal extends AsyncWriteJournal {
  private final PluginSettings settings;
  private final JournalStore store;
  private final TieredJournal events;
  private final ExecutionContext replays;

  /** Called by Pekko with the plugin's configuration block, and its path. */
  public RocksJournal(Config config, String pluginId) {
    ExtendedActorSystem system = (ExtendedActorSystem) context().system();
    RocksPersistence persistence = RocksPersistence.get(system);
    settings = new PluginSettings(system.settings().config(), config, pluginId);
    store = persistence.journal();
    events = persistence.events();
    replays = system.dispatchers().lookup(config.getString("replay-dispatcher"));
  }

  @Override
  public Future<Iterable<Optional<Exception>>> doAsyncWriteMessages(Iterable<AtomicWrite> writes) {
    settings.throwIfRefused();
    TieredJournal.Request request = events.newRequest();
    List<Optional<Exception>> results = new ArrayList<>();
    for (AtomicWrite write : writes) {
      results.add(encode(write, request));
    }
    return FutureConverters.asScala(request.submit().thenApply(_ -> results));
  }

  /** Adds all events of a write. If one has tags or cannot be serialized, adds none and returns the reason. */
  private static Optional<Exception> encode(AtomicWrite write, TieredJournal.Request request) {
    try {
      List<PersistentRepr> untagged = new ArrayList<>();
      for (PersistentRepr event : CollectionConverters.asJava(write.payload())) {
        untagged.add(event.payload() instanceof Tagged tagged ? event.withPayload(payloadOf(tagged)) : event);
      }
      request.add(untagged);
      return Optional.empty();
    } catch (Exception e) {
      return Optional.of(e);
    }
  }

  /** Tags are for queries, which this journal does not offer. If it dropped them, a later projection would miss the event. */
  private static Object payloadOf(Tagged tagged) {
    if (tagged.tags().nonEmpty()) {
      throw new IllegalArgumentException("the event has the tags %s, but this journal stores no tags; remove the tagger, or use another journal"
          .formatted(CollectionConverters.asJava(tagged.tags()).stream().sorted().toList()));
    }
    return tagged.payload();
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
      events.replay(persistenceId, fromSequenceNr, toSequenceNr, max, replayed);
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
