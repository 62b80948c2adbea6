package io.flotilla.backup;

import io.flotilla.kv.Key;
import io.flotilla.kv.KvLimits;
import io.flotilla.kv.SavedKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** The line of a key in a backup. */
public final class KeyLines {
  /** Leaves room to count on after a restore. */
  static final long MAX_REVISION = 1L << 62;

  private KeyLines() {}

  /** Returns UTF-8 with a final line feed. The time that a lease has left is limited to the range from 0 to its TTL. */
  public static byte[] write(SavedKey saved) {
    return PlainKeyLine.write(saved).orElseGet(() -> writeAny(saved));
  }

  static byte[] writeAny(SavedKey saved) {
    ObjectNode line = Fields.newObject().put("key", saved.key().toString()).put("value", saved.value())
        .put("version", saved.version()).put("revision", saved.revision()).put("createdRevision", saved.createdRevision());
    // The number is a string, because tools such as jq would round it.
    saved.lease().ifPresent(lease -> line.putObject("lease").put("number", Long.toString(lease.number()))
        .put("owner", lease.owner()).put("ttlMillis", lease.ttl().toMillis())
        .put("leftMillis", Math.clamp(lease.left().toMillis(), 0, lease.ttl().toMillis())));
    return Fields.lineOf(line);
  }

  /** Reads plain lines of keys, in any order. */
  public static List<SavedKey> read(byte[] text) throws BadFileException {
    List<SavedKey> keys = new ArrayList<>();
    Lines.forEach(text, (lines, line) -> {
      Optional<SavedKey> plain = PlainKeyLine.read(line);
      keys.add(plain.isPresent() ? plain.get() : read(lines.parse(line)));
    });
    return keys;
  }

  static SavedKey read(Fields line) throws BadFileException {
    line.allowOnly("key", "value", "version", "revision", "createdRevision", "lease");
    Key key = line.key("key");
    byte[] value = line.base64("value");
    long revision = line.number("revision", 1, MAX_REVISION);
    return new SavedKey(key, value, line.number("version", 1, MAX_REVISION), revision,
        line.number("createdRevision", 1, revision),
        line.has("lease") ? Optional.of(leaseOf(line.object("lease"))) : Optional.empty());
  }

  private static SavedKey.Lease leaseOf(Fields lease) throws BadFileException {
    lease.allowOnly("number", "owner", "ttlMillis", "leftMillis");
    long ttlMillis = lease.number("ttlMillis", KvLimits.MIN_TTL.toMillis(), KvLimits.MAX_TTL.toMillis());
    long leftMillis = lease.number("leftMillis", 0, ttlMillis);
    try {
      return new SavedKey.Lease(Long.parseLong(lease.text("number")), lease.text("owner"), Duration.ofMillis(ttlMillis),
          Duration.ofMillis(leftMillis));
    } catch (NumberFormatException _) {
      throw lease.wrong("number", "must be a whole number of 64 bits, in a string");
    }
  }
}
