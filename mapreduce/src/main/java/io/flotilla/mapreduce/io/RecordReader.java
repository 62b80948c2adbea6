package io.flotilla.mapreduce.io;

import io.flotilla.mapreduce.api.Bytes;
import io.flotilla.mapreduce.api.InputFormat;
import io.flotilla.mapreduce.job.InputRange;
import io.flotilla.mapreduce.job.MapReduceSettings;
import io.flotilla.mapreduce.job.MapReduceSettings.OversizedRecords;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** Reads the records of a split, one after another. */
public abstract class RecordReader<K, V> implements AutoCloseable {
  final int maxRecordBytes;
  final Documents documents;
  K key;
  V value;
  long offsetBytes;
  long bytesRead;
  private final OversizedRecords oversizedRecords;
  private long skippedRecords;

  RecordReader(Documents documents, MapReduceSettings settings) {
    this.documents = documents;
    this.maxRecordBytes = settings.maxRecordBytes();
    this.oversizedRecords = settings.oversizedRecords();
  }

  /**
   * Opens a reader for these ranges.
   *
   * @param store empty if the store cannot be reached. Then records of the store cannot be read
   */
  public static <K, V> RecordReader<K, V> open(InputFormat<K, V> format, List<InputRange> ranges, Decoding decoding,
      MapReduceSettings settings, Optional<RecordStore> store) {
    Documents documents = new Documents(ranges, store, format.cutsFiles(), decoding.encoding(), Decompressors.of(settings),
        settings.maxRecordBytes());
    RecordReader<?, ?> reader = switch (format) {
      case InputFormat.Lines _ -> new LineReader<>(documents, settings, true,
          (array, from, length) -> new String(array, from, length, StandardCharsets.UTF_8));
      case InputFormat.RawLines _ -> new LineReader<>(documents, settings, decoding.checksRawLines(), new Bytes()::set);
      case InputFormat.WholeFiles _ -> new WholeFileReader(documents, settings);
    };
    @SuppressWarnings("unchecked")   // each format's reader returns the types that the format declares
    RecordReader<K, V> typed = (RecordReader<K, V>) reader;
    return typed;
  }

  /** One class of each library that reading may need. */
  public static List<Class<?>> libraries() {
    return Decompressors.LIBRARIES;
  }

  /**
   * Moves to the next record. Returns false if there is none.
   *
   * @throws IOException if the input cannot be read, or if a record is too large and such records are not skipped. The message gives the
   *     position
   */
  public abstract boolean next() throws IOException;

  /** Skips the record at the current position, which is too large, or fails, as configured. */
  final void skipOversized(String what) throws OversizedRecordException {
    if (oversizedRecords == OversizedRecords.FAIL) {
      throw new OversizedRecordException(what, source(), offsetBytes, maxRecordBytes);
    }
    skippedRecords++;
  }

  public final K key() {
    return key;
  }

  /** Valid until the next {@link #next}. */
  public final V value() {
    return value;
  }

  /** Source of the current record: the path of a file, {@code kv:KEY}, or {@code table:TABLE/ROW}. */
  public final String source() {
    return documents.source();
  }

  /** Offset of the current record in its source. */
  public final long offsetBytes() {
    return offsetBytes;
  }

  /** How many bytes of the files' ranges have been read so far. A compressed file has fewer than its text. */
  public final long storedBytesRead() {
    return documents.storedBytesRead();
  }

  /** Size of the records so far, with the ends of their lines. */
  public final long bytesRead() {
    return bytesRead;
  }

  /** Number of records skipped so far because they were too large. */
  public final long skippedRecords() {
    return skippedRecords;
  }

  /** Number of records so far that contain malformed UTF-8. Always 0, except for raw lines. */
  public long malformedRecords() {
    return 0;
  }

  @Override
  public final void close() throws IOException {
    documents.close();
  }
}
