package io.flotilla.kv.row;

import io.flotilla.codec.MalformedException;
import io.flotilla.codec.RecordCodec;
import io.flotilla.codec.Since;
import java.util.Optional;
import java.util.SortedMap;

/** The value of a table's own key: its definition. */
public sealed interface StoredTable {
  RecordCodec<StoredTable> CODEC = RecordCodec.of(StoredTable.class);

  SortedMap<String, Family> families();

  /** {@code sweptMillis} is the time of day of the latest daily sweep, or else of the table's creation. */
  @Since(2)
  record ActiveTable(SortedMap<String, Family> families, long sweptMillis) implements StoredTable {
    public ActiveTable {
      families = TableRules.checked(families);
    }
  }

  /** Clients refuse to use the table, and its rows are being deleted. */
  @Since(2)
  record DroppingTable(SortedMap<String, Family> families) implements StoredTable {
    public DroppingTable {
      families = TableRules.checked(families);
    }
  }

  /** Empty if the value is not a definition, because any client can write any key. */
  static Optional<StoredTable> decode(byte[] value) {
    try {
      return Optional.of(CODEC.decode(value));
    } catch (MalformedException _) {
      return Optional.empty();
    }
  }

  /** Whether a put of this key and value is the first step of dropping a table. */
  static boolean beginsDrop(String key, byte[] value) {
    return key.startsWith(TableKeys.ROOT) && decode(value).filter(DroppingTable.class::isInstance).isPresent();
  }
}
