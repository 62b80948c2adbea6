package io.flotilla.cli.transfer;

import io.flotilla.backup.BadFileException;
import io.flotilla.backup.Fields;
import io.flotilla.kv.Key;
import io.flotilla.kv.row.StoredTable;
import io.flotilla.kv.row.TableKeys;
import java.time.Duration;
import java.util.Optional;

/**
 * A key to import.
 *
 * @param place where the input has it, such as "line 7"
 * @param ttl empty if the key is permanent
 */
record Entry(String place, Key key, byte[] value, Optional<Duration> ttl) {
  Entry(String place, Key key, byte[] value) {
    this(place, key, value, Optional.empty());
  }

  long sizeBytes() {
    return (long) key.utf8().length + value.length;
  }

  String quotedKey() {
    return Fields.quoted(key.toString());
  }

  /** Such as "the key 'a'". The keys of tables are internal, so it says what they stand for. */
  String describe() {
    String text = key.toString();
    if (text.startsWith(TableKeys.ROOT) && StoredTable.decode(value).isPresent()) {
      return "the table's definition";
    }
    return TableKeys.placeOf(text)
        .map(cell -> "the column %s of the row %s".formatted(Fields.quoted(cell.column()), Fields.quoted(cell.row())))
        .orElseGet(() -> "the key " + quotedKey());
  }

  BadFileException refused(String reason) {
    return new BadFileException(place, reason);
  }
}
