package io.flotilla.backup.restore;

import io.flotilla.backup.calls.ImportCalls;
import io.flotilla.work.CommandContext;
import io.flotilla.work.CommandFailedException;
import io.flotilla.work.Progress;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Optional;

/** One attempt to fill a store, page by page. If it is closed before it has finished, it gives up. */
public abstract sealed class Upload<T> implements AutoCloseable permits EtcdUpload, TreeUpload {
  /** The items, in the order that the store needs. */
  public interface Source<T> {
    /** Empty after the last. */
    Optional<T> next() throws IOException;
  }

  /**
   * How messages name the store.
   *
   * @param afterGiveUp a sentence
   * @param command gives up
   */
  record Words(String subject, Progress.Unit unit, String afterGiveUp, String command) {}

  final long attempt;

  private final ImportCalls store;
  private final long maxPageBytes;
  private final Words words;
  private final CommandContext context;
  private final ByteArrayOutputStream page = new ByteArrayOutputStream();
  private long pageBytes;
  private long items;
  private long sentItems;
  private boolean isFinished;

  Upload(ImportCalls store, long attempt, long maxPageBytes, Words words, CommandContext context) {
    this.store = store;
    this.attempt = attempt;
    this.maxPageBytes = maxPageBytes;
    this.words = words;
    this.context = context;
  }

  /** Checks and counts an item, and passes it to {@link #addLine}. Returns by how much the progress advances. */
  abstract int add(T item) throws IOException;

  abstract long open(long revision) throws IOException;

  /** {@code total} is only for the progress. */
  public void send(Source<T> source, long total) throws IOException {
    try (Progress progress = context.progress("loading", words.unit, total)) {
      for (Optional<T> next = source.next(); next.isPresent(); next = source.next()) {
        progress.advance(add(next.get()));
      }
      sendPage();
    }
  }

  void addLine(byte[] line, long sizeBytes) throws IOException {
    if (pageBytes > 0 && pageBytes + sizeBytes > maxPageBytes) {
      sendPage();
    }
    page.writeBytes(line);
    pageBytes += sizeBytes;
    items++;
  }

  private void sendPage() throws IOException {
    store.load(attempt, sentItems, page.toByteArray());
    sentItems = items;
    page.reset();
    pageBytes = 0;
  }

  /** Opens the store, and returns its revision or zxid, which is at least this one. */
  public long finish(long revision) throws IOException {
    long next = open(revision);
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
      context.say(store.giveUp(attempt) ? "Aborted loading %s. %s".formatted(words.subject, words.afterGiveUp)
          : "Another import of %s has taken over.".formatted(words.subject));
    } catch (IOException | CommandFailedException failure) {
      context.say("Could not abort loading %s (%s). If clients are still refused, rerun this command, or run: %s"
          .formatted(words.subject, failure.getMessage(), words.command));
    }
    if (wasInterrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
