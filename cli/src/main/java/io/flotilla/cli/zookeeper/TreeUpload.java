package io.flotilla.cli.zookeeper;

import io.flotilla.backup.ZnodeLines;
import io.flotilla.cli.common.ProgressDisplay;
import io.flotilla.work.CommandFailedException;
import io.flotilla.work.Progress;
import io.flotilla.zookeeper.tree.SavedZnode;
import io.flotilla.zookeeper.tree.Tally;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Optional;

/** One attempt to load a tree. If it is closed before it has finished, it gives up, and the tree is as it was before. */
public final class TreeUpload implements AutoCloseable {
  private final RemoteTree tree;
  private final long attempt;
  private final PrintWriter err;
  private final ByteArrayOutputStream page = new ByteArrayOutputStream();
  private long pageBytes;
  private long sentZnodes;
  private Tally tally = Tally.EMPTY;
  private boolean isFinished;

  /** Znodes, each parent before its children. */
  public interface Source {
    /** Empty after the last. */
    Optional<SavedZnode> next() throws IOException;
  }

  TreeUpload(RemoteTree tree, RemoteTree.State begun, PrintWriter err) {
    this.tree = tree;
    this.attempt = begun.attempt();
    this.err = err;
  }

  /** Sends all znodes, and returns their tally. {@code count} is only for the progress. */
  public Tally send(Source znodes, long count) throws IOException {
    try (ProgressDisplay progress = new ProgressDisplay(err, "loading", Progress.Unit.ZNODES, count)) {
      for (Optional<SavedZnode> next = znodes.next(); next.isPresent(); next = znodes.next()) {
        add(next.get());
        progress.advance(1);
      }
      sendPage();
      return tally;
    }
  }

  private void add(SavedZnode znode) throws IOException {
    if (pageBytes > 0 && pageBytes + znode.sizeBytes() > SavedZnode.PAGE_BYTES) {
      sendPage();
    }
    page.writeBytes(ZnodeLines.write(znode));
    pageBytes += znode.sizeBytes();
    tally = tally.plus(znode);
  }

  private void sendPage() throws IOException {
    tree.load(attempt, sentZnodes, page.toByteArray());
    sentZnodes = tally.znodes();
    page.reset();
    pageBytes = 0;
  }

  /** Opens the tree, and returns its zxid, which is at least this one. */
  public long finish(long zxid) throws IOException {
    long next = tree.finish(attempt, tally, zxid).zxid();
    isFinished = true;
    return next;
  }

  @Override
  public void close() {
    if (isFinished) {
      return;
    }
    boolean wasInterrupted = Thread.interrupted(); // Otherwise the request would not be sent.
    try {
      tree.giveUp(attempt);
      err.println("Gave up loading the znodes. The tree is open, and as it was before.");
    } catch (IOException | CommandFailedException failure) {
      err.println(("Could not give up loading the tree (%s). If it stays closed for clients, repeat this command, "
          + "or run: flotilla zk give-up").formatted(failure.getMessage()));
    }
    err.flush();
    if (wasInterrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
