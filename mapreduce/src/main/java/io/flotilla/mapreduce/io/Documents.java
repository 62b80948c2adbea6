package io.flotilla.mapreduce.io;

import io.flotilla.mapreduce.job.InputRange;
import io.flotilla.mapreduce.job.JobSpec;
import io.flotilla.os.Locales;
import io.flotilla.text.FileKind;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.Charset;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/** The documents of a split, opened one at a time. */
final class Documents implements AutoCloseable {
  private final Iterator<InputRange> ranges;
  private final Optional<RecordStore> store;
  private final boolean asText;
  private final Optional<Charset> encoding;
  private final Decompressors decompressors;
  private final int maxRecordBytes;
  private Iterator<RecordStore.Item> items = Collections.emptyIterator();
  private Optional<TableInput> rows = Optional.empty();
  private Optional<StoredBytes> file = Optional.empty();
  private Optional<Document> current = Optional.empty();
  private String source = "";
  private long closedBytes;

  /**
   * Opens nothing yet.
   *
   * @param asText whether documents are decoded by {@link TextStream}. Otherwise they are read as they are stored
   */
  Documents(List<InputRange> ranges, Optional<RecordStore> store, boolean asText, Optional<Charset> encoding, Decompressors decompressors,
      int maxRecordBytes) {
    this.ranges = ranges.iterator();
    this.store = store;
    this.asText = asText;
    this.encoding = encoding;
    this.decompressors = decompressors;
    this.maxRecordBytes = maxRecordBytes;
  }

  /** Opens the next document and closes the current one. */
  Optional<Document> next() throws IOException {
    close();
    while (current.isEmpty() && (items.hasNext() || rows.isPresent() || ranges.hasNext())) {
      if (items.hasNext()) {
        current = Optional.of(open(items.next()));
      } else if (rows.isPresent()) {
        current = nextRow(rows.get());
      } else {
        switch (ranges.next()) {
          case InputRange.FileRange range -> current = Optional.of(open(range));
          case InputRange.ObjectRange range -> current = Optional.of(open(range));
          case InputRange.KeyRange range -> items = store().scan(range.firstKey(), range.beforeKey());
          case InputRange.TableRange range -> open(range);
          case InputRange.IgnoredFiles _ -> { }
        }
      }
    }
    return current;
  }

  private Document open(InputRange.FileRange range) throws IOException {
    source = range.path();
    FileChannel channel = FileChannel.open(pathOf(range), StandardOpenOption.READ);
    InputStream in = Channels.newInputStream(channel);
    file = Optional.of(new StoredBytes(source, in, range.firstByte(), range.lengthBytes()));
    FileKind kind = FileKind.of(in.readNBytes(FileKind.HEAD_BYTES));
    channel.position(StoredBytes.startOf(range.firstByte()));
    return documentOf(file.get(), TextStream.canBeCut(kind), TextStream.hasMark(kind));
  }

  private Document open(InputRange.ObjectRange range) throws IOException {
    source = range.object().place().toString();
    boolean hasMark = encoding.isPresent() && range.firstByte() > 0 && TextStream.hasMark(kindOf(range));
    InputStream in = store().objects().read(range.object(), StoredBytes.startOf(range.firstByte()));
    file = Optional.of(new StoredBytes(source, in, range.firstByte(), range.lengthBytes()));
    return documentOf(file.get(), range.canBeCut(), hasMark);
  }

  private FileKind kindOf(InputRange.ObjectRange range) throws IOException {
    try (InputStream in = store().objects().read(range.object(), 0)) {
      return FileKind.of(in.readNBytes(FileKind.HEAD_BYTES));
    }
  }

  /** A file that cannot be cut belongs to its first range as a whole. Its other ranges are empty. */
  private Document documentOf(StoredBytes stored, boolean canBeCut, boolean hasMark) throws IOException {
    long endByte = stored.firstByte() + stored.lengthBytes();
    if (stored.firstByte() > 0) {
      return new Document(source, canBeCut ? stored : InputStream.nullInputStream(), encodingUnless(hasMark), stored.firstByte() - 1, true, endByte);
    }
    return whole(stored, canBeCut ? endByte : Long.MAX_VALUE);
  }

  private static Path pathOf(InputRange.FileRange range) throws UnreadableInputException {
    try {
      return Path.of(range.path());
    } catch (InvalidPathException _) {
      throw new UnreadableInputException(range.path(), new FileKind.Unreadable("not readable on this node", Locales.ruleForNames()));
    }
  }

  private Document open(RecordStore.Item item) throws IOException {
    source = JobSpec.STORE + item.key();
    return whole(new ByteArrayInputStream(item.value()), Long.MAX_VALUE);
  }

  private void open(InputRange.TableRange range) throws IOException {
    source = range.place().text();
    rows = Optional.of(new TableInput(range, store(), maxRecordBytes));
  }

  private Optional<Document> nextRow(TableInput input) throws IOException {
    Optional<TableInput.Value> value = input.next();
    if (value.isEmpty()) {
      rows = Optional.empty();
      return Optional.empty();
    }
    source = value.get().source();
    return Optional.of(whole(new ByteArrayInputStream(value.get().bytes()), Long.MAX_VALUE));
  }

  /** The first line begins with its byte order mark, so it belongs to the first range, even if that ends within the mark. */
  private Document whole(InputStream stored, long endByte) throws IOException {
    TextStream text = asText ? TextStream.of(source, stored, decompressors) : new TextStream(stored, 0, false);
    return new Document(source, text.bytes(), encodingUnless(text.hasMark()), text.offset(), false,
        endByte == 0 ? 0 : Math.max(endByte, text.offset() + 1));
  }

  private Optional<Charset> encodingUnless(boolean hasMark) {
    return hasMark ? Optional.empty() : encoding;
  }

  private RecordStore store() throws IOException {
    return store.orElseThrow(() -> new IOException("the store cannot be reached from here"));
  }

  /** The document that was opened last, or that could not be opened. */
  String source() {
    return source;
  }

  /** How many bytes of the files' ranges have been read so far, as they are stored. */
  long storedBytesRead() {
    return closedBytes + file.map(StoredBytes::bytesRead).orElse(0L);
  }

  @Override
  public void close() throws IOException {
    Optional<StoredBytes> closing = file;
    Optional<Document> decoded = current;
    file = Optional.empty();
    current = Optional.empty();
    closedBytes += closing.map(StoredBytes::lengthBytes).orElse(0L);
    try (StoredBytes _ = closing.orElse(null)) {
      if (decoded.isPresent()) {
        decoded.get().bytes().close();
      }
    }
  }
}
