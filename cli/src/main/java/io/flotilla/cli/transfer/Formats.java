package io.flotilla.cli.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.backup.BackupReader;
import io.flotilla.backup.BadFileException;
import io.flotilla.backup.Content;
import io.flotilla.backup.Fields;
import io.flotilla.backup.Lines;
import io.flotilla.kv.KvLimits;
import io.flotilla.kv.SavedKey;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Reads any input of an import. Bad input is a {@link BadFileException}. */
final class Formats {
  /** The program that wrote the input. */
  enum Origin {
    FLOTILLA("flotilla kv export"), ETCD("etcdctl get '' --prefix -w json"), CONSUL("consul kv export");

    private final String command;

    Origin(String command) {
      this.command = command;
    }
  }

  private Formats() {}

  /** Reads to the end, and closes the stream. */
  static void read(InputStream in, Origin origin, Selection selection) throws IOException {
    try (Content content = Content.of(in)) {
      requireOrigin(content.kind(), origin);
      switch (origin) {
        case FLOTILLA -> {
          if (content.kind() == Content.Kind.BACKUP) {
            readBackup(BackupReader.open(content), selection);
          } else {
            readLines(new Lines(content), selection);
          }
        }
        case ETCD -> JsonDocument.read(content, new EtcdKeys(selection)::read);
        case CONSUL -> JsonDocument.read(content,
            document -> document.forEachEntry((place, entry) -> addOfConsul(place, entry, selection)));
      }
    }
  }

  private static void requireOrigin(Content.Kind kind, Origin origin) throws BadFileException {
    Optional<String> objection = switch (kind) {
      // In a pipe, this is all that a failed program leaves.
      case EMPTY -> Optional.of("the input is empty");
      case BACKUP, EXPORT ->
          Optional.of("the input is from Flotilla; leave out --from").filter(_ -> origin != Origin.FLOTILLA);
      case ETCD -> Optional.of("the input is the JSON of etcdctl; use --from etcd").filter(_ -> origin != Origin.ETCD);
      case CONSUL -> Optional.of("the input is a JSON array; for Consul's export, use --from consul")
          .filter(_ -> origin != Origin.CONSUL);
      // The first of our own lines gets a more exact message.
      case OTHER -> Optional.of("the input must be the output of: " + origin.command).filter(_ -> origin != Origin.FLOTILLA);
    };
    if (objection.isPresent()) {
      throw new BadFileException("line 1", objection.get());
    }
  }

  private static void readBackup(BackupReader backup, Selection selection) throws IOException {
    if (backup.isProtected()) {
      selection.markAsProtected();
    }
    for (Optional<SavedKey> next = backup.next(); next.isPresent(); next = backup.next()) {
      SavedKey saved = next.get();
      if (selection.takes(saved.key().utf8(), saved.lease().isPresent())) {
        selection.add(new Entry("line " + backup.lineNumber(), saved.key(), saved.value(), saved.lease().map(Formats::ttlOf)));
      }
    }
  }

  /** As in the restore of a whole cluster, the time since the backup does not count. */
  private static Duration ttlOf(SavedKey.Lease lease) {
    return lease.left().compareTo(KvLimits.MIN_TTL) < 0 ? KvLimits.MIN_TTL : lease.left();
  }

  /** Only counts the marks, so that exports may be joined and their lines may be sorted. */
  private static void readLines(Lines lines, Selection selection) throws IOException {
    long openExports = 0;
    for (Optional<Fields> next = lines.nextObject(); next.isPresent(); next = lines.nextObject()) {
      Fields line = next.get();
      // 'kv scan --json' also prints the version and the revision.
      line.allowOnly("key", "value", "lease", "first", "last", "version", "revision");
      openExports += (line.has("first") ? 1 : 0) - (line.has("last") ? 1 : 0);
      Entry entry = new Entry("line " + lines.number(), line.key("key"), line.base64("value"));
      if (selection.takes(entry.key().utf8(), line.has("lease"))) {
        selection.add(entry, line.has("lease"));
      }
    }
    if (openExports != 0) {
      throw new BadFileException("line " + lines.number(), cutOff(openExports > 0));
    }
  }

  private static String cutOff(boolean lacksEnd) {
    return "the export is truncated: it has a line with \"%s\":true, but none with \"%s\":true; to import a part, remove the field"
        .formatted(lacksEnd ? "first" : "last", lacksEnd ? "last" : "first");
  }

  /** A folder of Consul is an ordinary key that ends with a slash. Its empty value may be null. */
  private static void addOfConsul(String place, JsonNode json, Selection selection) throws IOException {
    Fields entry = Fields.of(place, json);
    entry.allowOnly("key", "flags", "value", "namespace", "partition");
    byte[] key = entry.text("key").getBytes(UTF_8);
    byte[] value = json.path("value").isNull() ? new byte[0] : entry.base64("value");
    if (selection.takes(key, false)) {
      Entry taken = new Entry(place, entry.keyOf("key", key), value);
      selection.add(taken);
      if (JsonDocument.isSet(json, "flags")) {
        selection.dropFlagsOf(taken);
      }
    }
  }
}
