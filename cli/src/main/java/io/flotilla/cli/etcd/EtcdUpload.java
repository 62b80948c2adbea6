package io.flotilla.cli.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.backup.EtcdLines;
import io.flotilla.backup.EtcdTally;
import io.flotilla.backup.Fields;
import io.flotilla.cli.common.ProgressDisplay;
import io.flotilla.etcd.store.Saved;
import io.flotilla.text.Quantities;
import io.flotilla.work.CommandFailedException;
import io.flotilla.work.Progress;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Optional;

/** One attempt to load etcd's keys. If it is closed before it has finished, it gives up, and the store is empty again. */
public final class EtcdUpload implements AutoCloseable {
  /** The former cluster may have gone on. Its clients must never meet a revision that they already know. */
  public static final long REVISION_JUMP = 1_000_000_000;

  private static final int PAGE_BYTES = 512 * 1024;

  private final RemoteEtcd store;
  private final RemoteEtcd.ImportState begun;
  private final PrintWriter err;
  private final ByteArrayOutputStream page = new ByteArrayOutputStream();
  private long pageBytes;
  private long sentItems;
  private EtcdTally tally = EtcdTally.EMPTY;
  private boolean isFinished;

  /** The leases, and then the keys in ascending order. */
  public interface Source {
    /** Empty after the last. */
    Optional<Saved> next() throws IOException;
  }

  EtcdUpload(RemoteEtcd store, RemoteEtcd.ImportState begun, PrintWriter err) {
    this.store = store;
    this.begun = begun;
    this.err = err;
  }

  /** Sends all items, and returns their tally. {@code keys} is only for the progress. */
  public EtcdTally send(Source items, long keys) throws IOException {
    try (ProgressDisplay progress = new ProgressDisplay(err, "loading", Progress.Unit.KEYS, keys)) {
      for (Optional<Saved> next = items.next(); next.isPresent(); next = items.next()) {
        add(next.get());
        progress.advance(next.get() instanceof Saved.SavedEntry ? 1 : 0);
      }
      sendPage();
      return tally;
    }
  }

  private void add(Saved saved) throws IOException {
    Optional<String> problem = saved.problem().or(() -> Optional.of("it has %d bytes, but flotilla.etcd.max-request-size allows only %d"
        .formatted(saved.sizeBytes(), begun.maxPageBytes())).filter(_ -> saved.sizeBytes() > begun.maxPageBytes()));
    if (problem.isPresent()) {
      String name = saved instanceof Saved.SavedEntry entry
          ? "the key " + Fields.quoted(new String(entry.key(), UTF_8))
          : "a lease";
      throw new CommandFailedException("%s cannot be loaded: %s".formatted(name, problem.get()));
    }
    if (pageBytes > 0 && pageBytes + saved.sizeBytes() > Math.min(PAGE_BYTES, begun.maxPageBytes())) {
      sendPage();
    }
    page.writeBytes(EtcdLines.write(saved));
    pageBytes += saved.sizeBytes();
    tally = tally.plus(saved);
  }

  private void sendPage() throws IOException {
    store.load(begun.attempt(), sentItems, page.toByteArray());
    sentItems = tally.items();
    page.reset();
    pageBytes = 0;
  }

  /** Opens the store, and returns its revision, which is at least this one. */
  public long finish(long revision) throws IOException {
    long next = store.finish(begun.attempt(), tally.items(), revision).revision();
    isFinished = true;
    return next;
  }

  /** Such as "2 keys (14 B) and 1 lease". */
  public static String describe(EtcdTally tally) {
    return "%s (%s) and %s".formatted(Quantities.count(tally.keys(), "key"), Quantities.bytes(tally.bytes()),
        Quantities.count(tally.leases(), "lease"));
  }

  @Override
  public void close() {
    if (isFinished) {
      return;
    }
    boolean wasInterrupted = Thread.interrupted(); // Otherwise the request would not be sent.
    try {
      err.println(store.giveUp(begun.attempt()) ? "Gave up loading etcd's keys. Their store is open, and empty."
          : "Another import of etcd's keys has taken over.");
    } catch (IOException | CommandFailedException failure) {
      err.println(("Could not give up loading etcd's keys (%s). If their store stays closed for clients, repeat this command, "
          + "or run: flotilla etcd give-up").formatted(failure.getMessage()));
    }
    err.flush();
    if (wasInterrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
