package io.flotilla.raft.actor;

import com.typesafe.config.Config;
import io.flotilla.persistence.JournalArchive;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.journal.inmem.InmemJournal;
import scala.collection.immutable.Seq;
import scala.concurrent.Future;
import scala.jdk.javaapi.CollectionConverters;
import scala.jdk.javaapi.FutureConverters;
import scala.runtime.BoxedUnit;
import scala.util.Try;

/** A journal in memory. Tests can read its events. Like a disk, it keeps them after its actors have stopped. */
public final class InMemoryJournal extends InmemJournal {
  /** Persistence ids for which writes fail. */
  static final Set<String> FAILING = ConcurrentHashMap.newKeySet();

  private static final Map<String, NavigableMap<Long, Object>> EVENTS = new ConcurrentHashMap<>();

  public InMemoryJournal(Config config) {
    super(config);
  }

  static JournalArchive archive() {
    return (persistenceId, from, to) -> List.copyOf(EVENTS.getOrDefault(persistenceId, new TreeMap<>()).subMap(from, true, to, true).values());
  }

  @Override
  public Future<Seq<Try<BoxedUnit>>> asyncWriteMessages(Seq<AtomicWrite> messages) {
    if (messages.exists(write -> FAILING.contains(write.persistenceId()))) {
      return FutureConverters.asScala(CompletableFuture.failedFuture(new IOException("simulated disk failure")));
    }
    CollectionConverters.asJava(messages).forEach(write -> CollectionConverters.asJava(write.payload()).forEach(event ->
        EVENTS.computeIfAbsent(event.persistenceId(), _ -> new ConcurrentSkipListMap<>()).put(event.sequenceNr(), event.payload())));
    return super.asyncWriteMessages(messages);
  }

  @Override
  public Future<BoxedUnit> asyncDeleteMessagesTo(String persistenceId, long toSequenceNr) {
    EVENTS.getOrDefault(persistenceId, new TreeMap<>()).headMap(toSequenceNr, true).clear();
    return super.asyncDeleteMessagesTo(persistenceId, toSequenceNr);
  }
}
