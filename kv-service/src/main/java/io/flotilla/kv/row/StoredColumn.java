package io.flotilla.kv.row;

import io.flotilla.codec.MalformedException;
import io.flotilla.codec.RecordCodec;
import io.flotilla.codec.Since;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The value of a column's key: its versions, newest first. A column without versions has no key. */
@Since(2)
public record StoredColumn(List<CellVersion> versions) {
  public static final StoredColumn EMPTY = new StoredColumn(List.of());
  private static final RecordCodec<StoredColumn> CODEC = RecordCodec.of(StoredColumn.class);

  /** One version. Do not change the array. */
  @Since(2)
  public record CellVersion(long timestamp, byte[] value) {
    public CellVersion {
      TableNames.checkTimestamp(timestamp);
    }
  }

  public StoredColumn {
    versions = List.copyOf(versions);
    for (int i = 1; i < versions.size(); i++) {
      TableNames.require(versions.get(i).timestamp < versions.get(i - 1).timestamp, "versions must be newest first");
    }
  }

  /** The result is {@link #EMPTY} if the value is not that of a column, because any client can write any key. */
  public static StoredColumn decode(byte[] value) {
    try {
      return value.length == 0 ? EMPTY : CODEC.decode(value);
    } catch (MalformedException _) {
      return EMPTY;
    }
  }

  public byte[] encode() {
    return CODEC.encode(this);
  }

  public boolean isEmpty() {
    return versions.isEmpty();
  }

  public int size() {
    return versions.size();
  }

  public Optional<CellVersion> newest() {
    return versions.stream().findFirst();
  }

  /** Later than all versions. Otherwise a write from a node with a slow clock would be hidden by an earlier write. */
  public long nextTimestamp(long nowMicros) {
    long afterNewest = newest().map(newest -> newest.timestamp() + 1).orElse(0L);
    return Math.min(Math.max(nowMicros, afterNewest), TableLimits.MAX_TIMESTAMP);
  }

  /** Adds a version, or replaces the one with the same timestamp. */
  public StoredColumn with(CellVersion added) {
    Stream<CellVersion> others = versions.stream().filter(version -> version.timestamp != added.timestamp);
    return new StoredColumn(Stream.concat(Stream.of(added), others)
        .sorted(Comparator.comparingLong(CellVersion::timestamp).reversed()).toList());
  }

  /** The newest {@code count} of the versions from {@code from} to before {@code to}. */
  public StoredColumn within(long from, long to, int count) {
    return new StoredColumn(
        versions.stream().filter(version -> version.timestamp >= from && version.timestamp < to).limit(count).toList());
  }

  /** Removes the versions from {@code from} to before {@code to}. */
  public StoredColumn without(long from, long to) {
    return new StoredColumn(
        versions.stream().filter(version -> version.timestamp < from || version.timestamp >= to).toList());
  }
}
