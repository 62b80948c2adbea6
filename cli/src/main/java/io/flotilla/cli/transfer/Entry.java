package io.flotilla.cli.transfer;

import io.flotilla.backup.BadFileException;
import io.flotilla.backup.Fields;
import io.flotilla.kv.Key;

/**
 * A key to import.
 *
 * @param place where the input has it, such as "line 7"
 */
record Entry(String place, Key key, byte[] value) {
  long sizeBytes() {
    return (long) key.utf8().length + value.length;
  }

  String quotedKey() {
    return Fields.quoted(key.toString());
  }

  BadFileException refused(String reason) {
    return new BadFileException(place, reason);
  }
}
