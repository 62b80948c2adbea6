package io.flotilla.mapreduce.io;

import io.flotilla.kv.Key;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.row.Mutation;
import io.flotilla.kv.table.Mutated;
import io.flotilla.kv.table.Table;
import io.flotilla.mapreduce.api.ByteSink;
import io.flotilla.mapreduce.api.OutputFormat;
import io.flotilla.mapreduce.job.TaskException;
import io.flotilla.text.Utf8;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Writes records to the store as they arrive, with a limited number of writes in progress. No rename is needed at the end: all attempts of a
 * deterministic task write the same values to the same keys or cells, so a second attempt changes nothing.
 */
final class StoreOutput<K, V> implements RecordOutput<K, V> {
  private static final int MAX_PUTS_UNDER_WAY = 64;
  /** The node keeps the values of these writes in its heap. */
  private static final int MAX_BYTES_IN_PROGRESS = 2 << 20;

  private static final int MAX_LIST_BYTES = 64 << 10;

  private final OutputFormat<K, V> format;
  private final byte[] prefix;
  private final Target target;
  /** Judged after the last write. */
  private final Outcome ofAll;
  private final Optional<KeyLists> lists;
  private final int maxValueBytes;
  private final ByteSink sink = new ByteSink();
  private final Deque<Put> underWay = new ArrayDeque<>();
  /** The records that wait for their list. */
  private final List<RecordStore.Item> unlisted = new ArrayList<>();
  private long listBytes;
  private long unlistedBytes;
  private long bytesWritten;
  private long bytesInProgress;

  /** Starts the write of one pair. Throws an {@link IllegalArgumentException} for an invalid key. */
  private interface Target {
    Put start(String key, byte[] value);
  }

  /** Waits for a write, and throws if it has failed. */
  private interface Outcome {
    void await() throws IOException;
  }

  private record Put(CompletionStage<?> reply, int bytes, Outcome outcome) {}

  private StoreOutput(OutputFormat<K, V> format, String prefix, int maxValueBytes, Optional<KeyLists> lists, Outcome ofAll,
      Target target) {
    this.ofAll = ofAll;
    this.lists = lists;
    this.maxValueBytes = maxValueBytes;
    this.format = format;
    this.prefix = prefix.getBytes(StandardCharsets.UTF_8);
    this.target = target;
  }

  static <K, V> StoreOutput<K, V> toKeys(OutputFormat<K, V> format, KeyLists lists, int maxValueBytes) throws IOException {
    RecordStore store = lists.store();
    Optional<KeyLists> kept = lists.areKept() ? Optional.of(lists) : Optional.empty();
    // Without lists, a key that the job has emitted twice would look like that of another client.
    KvRequest.Condition condition = kept.isPresent() ? new KvRequest.Condition.Absent() : KvRequest.Condition.ALWAYS;
    TakenKeys taken = new TakenKeys(lists);
    return new StoreOutput<>(format, lists.prefix(), maxValueBytes, kept, taken::throwUnlessOwn, (text, value) -> {
      if (lists.reserves(text)) {
        throw new IllegalArgumentException("the job itself uses the key " + text);
      }
      Key key = Key.of(text);
      CompletionStage<KvReply> reply = store.startPut(key, value, condition);
      return new Put(reply, value.length, () -> {
        Optional<KvReply.Found> inTheWay = store.finishPut(key, reply);
        if (inTheWay.isPresent() && !Arrays.equals(inTheWay.get().value(), value)) {
          taken.add(text, inTheWay.get());
        }
      });
    });
  }

  /** Sets the column in the row of each key. */
  static <K, V> StoreOutput<K, V> toColumn(OutputFormat<K, V> format, Table table, String column, long timestampMicros, int maxValueBytes) {
    return new StoreOutput<>(format, "", maxValueBytes, Optional.empty(), () -> {}, (row, value) -> {
      CompletionStage<Mutated> reply = table.mutate(row, Mutation.set(column, timestampMicros, value));
      return new Put(reply, value.length, () -> RecordStore.get(reply));
    });
  }

  @Override
  public void write(K key, V value) throws IOException {
    sink.clear();
    sink.write(prefix, 0, prefix.length);
    format.writeKey(key, sink);
    int keyLength = sink.length();
    format.writeValue(value, sink);
    bytesWritten += sink.length();
    String text = new String(sink.array(), 0, keyLength, StandardCharsets.UTF_8);
    byte[] bytes = Arrays.copyOfRange(sink.array(), keyLength, sink.length());
    if (Utf8.firstMalformed(sink.array(), 0, keyLength) < keyLength) { // Otherwise different keys would become one.
      throw new TaskException("the key %s of the output is not valid UTF-8; name the input's encoding with --encoding".formatted(text), true);
    }
    if (bytes.length > maxValueBytes) {
      throw new TaskException("a value of the output has %d bytes, which exceeds flotilla.kv.max-value-size".formatted(bytes.length), true);
    }
    if (lists.isEmpty()) {
      put(text, bytes);
    } else {
      putLater(text, keyLength - prefix.length + KeyLists.ENTRY_BYTES, bytes);
    }
  }

  private void putLater(String key, int entryBytes, byte[] value) throws IOException {
    if (listBytes + entryBytes > Math.min(MAX_LIST_BYTES, maxValueBytes) || unlistedBytes >= MAX_BYTES_IN_PROGRESS) {
      listAndPut();
    }
    try {
      Key _ = Key.of(key); // A list with an invalid key could not be deleted.
    } catch (IllegalArgumentException e) {
      throw invalidKey(e);
    }
    unlisted.add(new RecordStore.Item(key, value));
    listBytes += entryBytes;
    unlistedBytes += value.length;
  }

  private void listAndPut() throws IOException {
    if (unlisted.isEmpty()) {
      return;
    }
    lists.orElseThrow().add(unlisted);
    for (RecordStore.Item item : unlisted) {
      put(item.key(), item.value());
    }
    unlisted.clear();
    listBytes = 0;
    unlistedBytes = 0;
  }

  private void put(String key, byte[] value) throws IOException {
    while (underWay.size() == MAX_PUTS_UNDER_WAY || bytesInProgress >= MAX_BYTES_IN_PROGRESS) {
      finishFirst();
    }
    try {
      underWay.add(target.start(key, value));
      bytesInProgress += value.length;
    } catch (IllegalArgumentException e) {
      throw invalidKey(e);
    }
  }

  private static IOException invalidKey(IllegalArgumentException cause) {
    return new IOException("the store does not accept a key of the output: " + cause.getMessage(), cause);
  }

  private void finishFirst() throws IOException {
    underWay.element().outcome.await();
    bytesInProgress -= underWay.remove().bytes();
  }

  @Override
  public void commit() throws IOException {
    listAndPut();
    while (!underWay.isEmpty()) {
      finishFirst();
    }
    ofAll.await();
  }

  @Override
  public long bytesWritten() {
    return bytesWritten;
  }

  /**
   * Waits for the writes in progress, even if the thread is interrupted. Otherwise a write could arrive after the output of a failed job was
   * deleted.
   */
  @Override
  public void close() {
    underWay.forEach(put -> put.reply.toCompletableFuture().handle((_, _) -> put).join());
  }
}
