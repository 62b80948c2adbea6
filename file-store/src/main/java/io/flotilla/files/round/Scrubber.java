package io.flotilla.files.round;

import io.flotilla.files.chunk.Blocks;
import io.flotilla.files.chunk.NodeStatus;
import io.flotilla.files.namespace.NamespaceQuery;
import io.flotilla.files.namespace.NamespaceReply;
import io.flotilla.files.namespace.Piece;
import io.flotilla.files.node.FileNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** Reads all live blocks of this node, so that damage is found while other copies are still good. The rounds repair it. */
public final class Scrubber {
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(10);

  private final FileNode node;
  private final Pace pace;
  private final AtomicLong requestedChecks = new AtomicLong();
  private volatile long finishedChecks;
  private volatile int pendingChunks;
  private volatile Optional<ScrubPosition> position = Optional.empty();

  public Scrubber(FileNode node) {
    this.node = node;
    this.pace = new Pace(node.threads(), node.settings().repairBytesPerSecond());
  }

  /** Asks for a whole pass without pauses. Thread-safe. */
  public void requestCheck() {
    requestedChecks.incrementAndGet();
  }

  /** Runs a pass if one is due or requested. Only one thread may call this. */
  public void maybeScrub() throws IOException {
    if (position.isEmpty()) {
      position = Optional.of(ScrubPosition.read(node.disk(), nowMillis()));
    }
    ScrubPosition last = position.orElseThrow();
    long checks = requestedChecks.get();
    boolean isCheck = checks > finishedChecks;
    if (isCheck || last.isDue(nowMillis(), node.settings().scrubInterval())) {
      pass(isCheck || last.afterChunk() == 0 ? new ScrubPosition(0, nowMillis(), last.endedMillis()) : last, isCheck);
      finishedChecks = checks;
    }
  }

  /** A regular pass is spread over at most half of the interval, and gives way to a check. */
  private void pass(ScrubPosition from, boolean isCheck) {
    List<Long> chunks = ownChunksAfter(from.afterChunk());
    Duration pause = Collections.min(List.of(LONGEST_PAUSE, node.settings().scrubInterval().dividedBy(2L * chunks.size() + 1)));
    byte[] buffer = Blocks.newGroupBuffer();
    for (int done = 0; done < chunks.size(); done++) {
      pendingChunks = chunks.size() - done;
      scrub(chunks.get(done), buffer);
      if (!isCheck) {
        moveTo(new ScrubPosition(chunks.get(done), from.startedMillis(), from.endedMillis()));
        node.threads().sleep(pause);
        if (isCheckRequested()) {
          return;
        }
      }
    }
    pendingChunks = 0;
    moveTo(new ScrubPosition(0, from.startedMillis(), nowMillis()));
  }

  private List<Long> ownChunksAfter(long id) {
    List<Long> own = new ArrayList<>();
    NamespaceReply.ChunkPage page = new NamespaceReply.ChunkPage(List.of(), id, true);
    while (page.hasMore()) {
      page = node.namespace().ask(new NamespaceQuery.ListChunks(page.upToId()), NamespaceReply.ChunkPage.class);
      page.chunks().stream().filter(chunk -> chunk.chain().contains(node.self())).forEach(chunk -> own.add(chunk.id()));
    }
    return own;
  }

  /** A failed read makes the chunk a suspect. */
  private void scrub(long chunk, byte[] buffer) {
    List<Piece> groups = node.namespace().livePieces(chunk).stream().flatMap(piece -> Blocks.groupsOf(piece).stream()).toList();
    if (!groups.isEmpty() && node.local().storedBytes(chunk).isEmpty()) {
      node.local().suspects().add(chunk);
    }
    for (Piece group : groups) {
      if (node.local().read(group, buffer, 0).orElse(0) < group.length()) {
        return;
      }
      pace.after(group.storedBytes());
    }
  }

  /** A full disk does not stop the pass. */
  private void moveTo(ScrubPosition next) {
    position = Optional.of(next);
    node.attempt("note of the scrubbing's position", () -> next.write(node.disk()));
  }

  private boolean isCheckRequested() {
    return requestedChecks.get() > finishedChecks;
  }

  private long nowMillis() {
    return node.platform().wallClock().millis();
  }

  /** Thread-safe. */
  public NodeStatus.Scrubbing status(ChunkReconciler reconciler) {
    long ageMillis = position.map(last -> Math.max(0, nowMillis() - last.endedMillis())).orElse(0L);
    return new NodeStatus.Scrubbing(isCheckRequested() || reconciler.hasUntriedSuspects(), pendingChunks, Duration.ofMillis(ageMillis));
  }
}
