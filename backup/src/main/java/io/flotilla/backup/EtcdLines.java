package io.flotilla.backup;

import io.flotilla.etcd.store.Saved;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * The line of a lease or a key of etcd, in a backup or an import. Ids are strings, because many programs would round
 * such numbers.
 */
public final class EtcdLines {
  private static final String LEASE = "etcdLease";
  private static final String KEY = "etcdKey";

  private EtcdLines() {}

  /** Returns UTF-8 with a final line feed. */
  public static byte[] write(Saved saved) {
    return Fields.lineOf(switch (saved) {
      case Saved.SavedLease lease -> Fields.newObject().put(LEASE, Long.toString(lease.id()))
          .put("ttlSeconds", lease.ttlSeconds()).put("remainingMillis", lease.remainingMillis());
      case Saved.SavedEntry entry -> {
        ObjectNode line = Fields.newObject().put(KEY, entry.key()).put("value", entry.value())
            .put("version", entry.version())
            .put("createRevision", entry.createRevision()).put("modRevision", entry.modRevision());
        yield entry.lease() == 0 ? line : line.put("lease", Long.toString(entry.lease()));
      }
    });
  }

  /** Reads plain lines. */
  public static List<Saved> read(byte[] text) throws BadFileException {
    List<Saved> items = new ArrayList<>();
    for (Fields line : Lines.parseAll(text)) {
      items.add(read(line));
    }
    return items;
  }

  static boolean isOne(Fields line) {
    return line.has(LEASE) || line.has(KEY);
  }

  static Saved read(Fields line) throws BadFileException {
    Saved saved = line.has(LEASE) ? leaseOf(line) : entryOf(line);
    Optional<String> problem = saved.problem();
    if (problem.isPresent()) {
      throw line.refused(problem.get());
    }
    return saved;
  }

  private static Saved leaseOf(Fields line) throws BadFileException {
    line.allowOnly(LEASE, "ttlSeconds", "remainingMillis");
    return new Saved.SavedLease(idOf(line, LEASE), numberOf(line, "ttlSeconds"), numberOf(line, "remainingMillis"));
  }

  private static Saved entryOf(Fields line) throws BadFileException {
    line.allowOnly(KEY, "value", "version", "createRevision", "modRevision", "lease");
    return new Saved.SavedEntry(line.base64(KEY), line.base64("value"), numberOf(line, "createRevision"),
        numberOf(line, "modRevision"), numberOf(line, "version"), line.has("lease") ? idOf(line, "lease") : 0);
  }

  private static long numberOf(Fields line, String name) throws BadFileException {
    return line.number(name, 0, Saved.MAX_REVISION);
  }

  private static long idOf(Fields line, String name) throws BadFileException {
    try {
      return Long.parseLong(line.text(name));
    } catch (NumberFormatException _) {
      throw line.wrong(name, "must be a string with a whole number of 64 bits");
    }
  }
}
