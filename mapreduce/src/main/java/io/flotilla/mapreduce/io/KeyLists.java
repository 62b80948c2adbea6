package io.flotilla.mapreduce.io;

import io.flotilla.codec.RecordCodec;
import io.flotilla.codec.Since;
import io.flotilla.kv.Check;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Gatherers;
import java.util.zip.CRC32C;

/**
 * Tells a job's keys from those that other clients write under its prefix. A task stores a list of its next keys before it writes them. The
 * lists are under the key {@code PREFIX_temporary/}, and tasks can add them only while that key holds the job's id.
 */
record KeyLists(String prefix, String jobId, RecordStore store) {
  /** An older coordinator would leave the lists in the output. */
  static final int LEVEL = 8;
  /** At least what a list takes for a key, besides its name. */
  static final int ENTRY_BYTES = 16;
  /** Each holds a value in the heap. */
  private static final int CONCURRENT_DELETIONS = 8;
  private static final byte[] CLOSED = {};

  @Since(LEVEL)
  record KeyList(List<ListedKey> keys) {
    static final RecordCodec<KeyList> CODEC = RecordCodec.of(KeyList.class);
  }

  /** {@code name} is the key without the prefix, and {@code checksum} is that of its value. */
  @Since(LEVEL)
  record ListedKey(String name, int checksum) {}

  private interface ListUse {
    void accept(RecordStore.Item list) throws IOException;
  }

  /** Does nothing once the job has given up its marker. Otherwise a deposed coordinator could add a key to a finished output. */
  void open() throws IOException {
    boolean _ = store.writeIf(new KvRequest.Put(Key.of(root()), owner(), KvRequest.Condition.ALWAYS), whileNotOpen());
  }

  /** Deletes the job's marker, unless its tasks may be using it. */
  void deleteMarkerUnlessOpen() throws IOException {
    boolean _ = store.writeIf(new KvRequest.Delete(Key.of(prefix + OutputKeys.MARKER), KvRequest.Condition.ALWAYS), whileNotOpen());
  }

  private Check[] whileNotOpen() {
    return new Check[] {new Check.ValueIs(Key.of(prefix + OutputKeys.MARKER), owner()),
        new Check.KeyIs(Key.of(root()), new KvRequest.Condition.Absent())};
  }

  /** A deposed coordinator can open the lists again until the marker is gone. */
  void deleteIfReopened() throws IOException {
    boolean _ = store.deleteIf(root(), found -> Arrays.equals(found.value(), owner()));
  }

  /** False for a job that began below {@link #LEVEL}. Throws if the job has ended. */
  boolean areKept() throws IOException {
    if (store.get(root()).isPresent()) {
      return true;
    }
    if (!Arrays.equals(store.get(prefix + OutputKeys.MARKER).orElse(CLOSED), owner())) {
      throw ended();
    }
    return false;
  }

  /** A list is named after its content, so a second attempt takes no more space. */
  void add(List<RecordStore.Item> records) throws IOException {
    byte[] list = KeyList.CODEC.encode(new KeyList(records.stream().map(item -> entryOf(item.key(), item.value())).toList()));
    if (!store.putWhile(root(), owner(), root() + UUID.nameUUIDFromBytes(list), list)) {
      throw ended();
    }
  }

  ListedKey entryOf(String key, byte[] value) {
    return new ListedKey(key.substring(prefix.length()), checksumOf(value));
  }

  private IOException ended() {
    return new IOException("the output kv:%s no longer belongs to this job".formatted(prefix));
  }

  void forEachKey(Consumer<ListedKey> use) throws IOException {
    forEachList(list -> KeyList.CODEC.decode(list.value()).keys().forEach(use));
  }

  /** Deletes the lists, and leaves their keys. */
  void close() throws IOException {
    close(_ -> { });
  }

  /** Deletes the lists, and those of their keys that no other client has written. */
  void closeAndDeleteKeys() throws IOException {
    close(list -> {
      List<Boolean> _ = KeyList.CODEC.decode(list.value()).keys().stream()
          .gather(Gatherers.mapConcurrent(CONCURRENT_DELETIONS, this::deleteIfOwn)).toList();
    });
  }

  private boolean deleteIfOwn(ListedKey key) {
    try {
      return store.deleteIf(prefix + key.name(), found -> isAsWritten(found, key));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A job never overwrites a key, so its keys have the first version. */
  private static boolean isAsWritten(KvReply.Found found, ListedKey key) {
    return found.version() == 1 && checksumOf(found.value()) == key.checksum();
  }

  private void close(ListUse beforeDeletion) throws IOException {
    boolean _ = store.putWhile(root(), owner(), root(), CLOSED); // first, so that a late attempt adds no list
    forEachList(list -> {
      beforeDeletion.accept(list);
      store.delete(list.key());
    });
    store.delete(root());
  }

  private void forEachList(ListUse use) throws IOException {
    try {
      for (Iterator<RecordStore.Item> lists = store.scan(root(), RecordStore.afterPrefix(root())); lists.hasNext();) {
        RecordStore.Item list = lists.next();
        if (list.key().equals(root() + UUID.nameUUIDFromBytes(list.value()))) { // Otherwise it is another client's key.
          use.accept(list);
        }
      }
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  /** Whether this key of the prefix is the job's marker, or in the place of its lists. */
  boolean reserves(String key) {
    int end = prefix.length() + OutputKeys.MARKER.length();
    return key.startsWith(OutputKeys.MARKER, prefix.length()) && (key.length() == end || key.charAt(end) == '/');
  }

  private String root() {
    return prefix + OutputKeys.MARKER + "/";
  }

  private byte[] owner() {
    return jobId.getBytes(StandardCharsets.UTF_8);
  }

  private static int checksumOf(byte[] value) {
    CRC32C crc = new CRC32C();
    crc.update(value);
    return (int) crc.getValue();
  }
}
