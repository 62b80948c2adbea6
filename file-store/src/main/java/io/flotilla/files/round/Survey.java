package io.flotilla.files.round;

import io.flotilla.files.namespace.Chunk;
import io.flotilla.files.namespace.NamespaceQuery;
import io.flotilla.files.namespace.NamespaceReply;
import io.flotilla.files.node.FileNode;
import io.flotilla.files.node.Roster;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Finds the node's tasks, and deletes the files of chunks that have left the namespace. Most rounds look only at the
 * chunks that have changed. A look at all chunks finds what has happened on the disk, and what a new roster means. One
 * thread uses it.
 */
final class Survey {
  /** The more chunks, the rarer the look at all of them. So the work at rest does not grow with the store. */
  private static final int CHUNKS_PER_ROUND = 50;
  private static final int MIN_ROUNDS = 10;

  /** Other threads read it. */
  final Map<Long, Task> tasks = new ConcurrentSkipListMap<>();

  private final FileNode node;
  private final OwnFiles files;
  private Optional<Roster> lastRoster = Optional.empty();
  private long lastIndex;
  private long roundsUntilAll;

  Survey(FileNode node, OwnFiles files) {
    this.node = node;
    this.files = files;
  }

  void run() throws IOException {
    Roster roster = node.presence().roster();
    Set<Long> suspects = new TreeSet<>(node.local().suspects());
    var news = node.namespace().ask(new NamespaceQuery.ListChangedChunks(lastIndex), NamespaceReply.ChangedChunks.class);
    Optional<List<NamespaceReply.ChangedChunk>> changes = news.changes();
    if (changes.isEmpty() || --roundsUntilAll <= 0 || !lastRoster.equals(Optional.of(roster))) {
      lookAtAll(roster);
    } else {
      changes.get().forEach(change -> lookAt(change.id(), change.chunk(), roster));
      suspects.stream().filter(id -> !tasks.containsKey(id))
          .forEach(id -> node.namespace().chunk(id).ifPresent(chunk -> decide(chunk, files.latestOf(chunk), roster)));
    }
    suspects.removeAll(tasks.keySet());
    node.local().suspects().removeAll(suspects);
    lastIndex = news.index();
    lastRoster = Optional.of(roster);
  }

  private void lookAtAll(Roster roster) throws IOException {
    NavigableSet<Long> garbage = files.list();
    Set<Long> ended = new TreeSet<>(tasks.keySet());
    long count = 0;
    NamespaceReply.ChunkPage page = new NamespaceReply.ChunkPage(List.of(), 0, true);
    while (page.hasMore()) {
      page = node.namespace().ask(new NamespaceQuery.ListChunks(page.upToId()), NamespaceReply.ChunkPage.class);
      for (Chunk chunk : page.chunks()) {
        garbage.remove(chunk.id());
        ended.remove(chunk.id());
        decide(chunk, files.of(chunk), roster);
        count++;
      }
    }
    tasks.keySet().removeAll(ended);
    garbage.headSet(page.upToId(), true).forEach(this::delete);
    roundsUntilAll = MIN_ROUNDS + count / CHUNKS_PER_ROUND;
  }

  private void lookAt(long id, Optional<Chunk> chunk, Roster roster) {
    if (chunk.isPresent()) {
      decide(chunk.get(), files.latestOf(chunk.get()), roster);
    } else {
      tasks.remove(id);
      if (files.exists(id)) {
        delete(id);
      }
    }
  }

  private void decide(Chunk chunk, Task.OwnFile file, Roster roster) {
    Task.of(node.self(), chunk, file, roster)
        .ifPresentOrElse(task -> tasks.put(chunk.id(), task), () -> tasks.remove(chunk.id()));
  }

  private void delete(long id) {
    node.attempt("deletion of chunk " + id, () -> files.delete(id));
  }
}
