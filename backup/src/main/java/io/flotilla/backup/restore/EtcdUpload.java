package io.flotilla.backup.restore;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.backup.EtcdLines;
import io.flotilla.backup.EtcdTally;
import io.flotilla.backup.Fields;
import io.flotilla.backup.calls.EtcdCalls;
import io.flotilla.etcd.store.Saved;
import io.flotilla.text.Quantities;
import io.flotilla.work.CommandContext;
import io.flotilla.work.CommandFailedException;
import io.flotilla.work.Progress;
import java.io.IOException;

/** Loads etcd's leases, and then its keys in ascending order. */
public final class EtcdUpload extends Upload<Saved> {
  /** The former cluster may have gone on. Its clients must never meet a revision that they already know. */
  public static final long REVISION_JUMP = 1_000_000_000;

  private static final int PAGE_BYTES = 512 * 1024;
  private static final Words WORDS =
      new Words("etcd's keys", Progress.Unit.KEYS, "Their store is open, and empty.", "flotilla etcd give-up");

  private final EtcdCalls store;
  private final long maxItemBytes;
  private EtcdTally tally = EtcdTally.EMPTY;

  /** {@code begun} is the result of {@link EtcdCalls#begin}. */
  public EtcdUpload(EtcdCalls store, EtcdCalls.ImportState begun, CommandContext context) {
    super(store, begun.attempt(), Math.min(PAGE_BYTES, begun.maxPageBytes()), WORDS, context);
    this.store = store;
    this.maxItemBytes = begun.maxPageBytes();
  }

  /** Such as "2 keys (14 B) and 1 lease". */
  public static String describe(EtcdTally tally) {
    return "%s (%s) and %s".formatted(Quantities.count(tally.keys(), "key"), Quantities.bytes(tally.bytes()),
        Quantities.count(tally.leases(), "lease"));
  }

  public EtcdTally tally() {
    return tally;
  }

  /** Lets a caller check all items before it begins. {@code maxItemBytes} is the store's {@code maxPageBytes}. */
  public static void throwUnlessLoadable(Saved saved, long maxItemBytes) {
    saved.problem().ifPresent(problem -> refuse(saved, problem));
    if (saved.sizeBytes() > maxItemBytes) {
      refuse(saved, "it has %d bytes, but flotilla.etcd.max-request-size allows only %d".formatted(saved.sizeBytes(), maxItemBytes));
    }
  }

  @Override
  int add(Saved saved) throws IOException {
    throwUnlessLoadable(saved, maxItemBytes);
    addLine(EtcdLines.write(saved), saved.sizeBytes());
    tally = tally.plus(saved);
    return saved instanceof Saved.SavedEntry ? 1 : 0;
  }

  private static void refuse(Saved saved, String problem) {
    String name = saved instanceof Saved.SavedEntry entry ? "the key " + Fields.quoted(new String(entry.key(), UTF_8)) : "a lease";
    throw new CommandFailedException("%s cannot be loaded: %s".formatted(name, problem));
  }

  @Override
  long open(long revision) throws IOException {
    return store.finish(attempt, tally.items(), revision);
  }
}
