package io.flotilla.files.namespace;

import io.flotilla.codec.RecordCodec;
import io.flotilla.files.namespace.Rows.Row;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A tree of names. A key is cut after each slash, and an entry's key is the id of its folder followed by one segment. So a walk
 * gives the byte order of whole keys: {@code a}, {@code a-b}, {@code a/x}, {@code a0}. The key {@code a/} is an object with an
 * empty name in the folder {@code a/}. A folder exists while it has entries.
 *
 * <p>Each method takes the id of a top folder, such as a bucket. No method is recursive, because a key may have a thousand
 * segments.
 */
final class Names<V> {
  private static final int ARRAY_BYTES = 16;

  /** {@code longestKeyBytes} is the longest rest of a key that was ever below the folder. So a rename need not read the keys. */
  record Folder(long id, int longestKeyBytes) {
    static final RecordCodec<Folder> CODEC = RecordCodec.of(Folder.class);

    Folder withKeyOf(int bytes) {
      return new Folder(id, Math.max(longestKeyBytes, bytes));
    }
  }

  /** One segment of a key in its folder. {@code start} is its position in the key. */
  private record Step(long folder, int start, byte[] entryKey) {

    static Step of(long folder, byte[] key, int start) {
      int end = start;
      while (end < key.length && key[end] != '/') {
        end++;
      }
      byte[] segment = Arrays.copyOfRange(key, start, Math.min(end + 1, key.length));
      return new Step(folder, start, KeyBytes.join(KeyBytes.of(folder), segment));
    }

    Step into(Folder child, byte[] key) {
      return of(child.id, key, end());
    }

    int end() {
      return start + entryKey.length - Long.BYTES;
    }
  }

  final Rows<byte[]> entries;

  /** The number of entries in each folder. A search for the first one would pass over all deletions on the disk. */
  private final Rows<Long> sizes;
  private final FolderIds ids;
  private final Function<V, byte[]> encode;
  private final Function<byte[], V> decode;

  Names(RowStore store, char ofEntries, char ofSizes, FolderIds ids, Function<V, byte[]> encode,
      Function<byte[], V> decode) {
    this.entries = store.newBytes(ofEntries, value -> ARRAY_BYTES + value.length);
    this.sizes = store.newRows(ofSizes, RecordCodec.of(Long.class));
    this.ids = ids;
    this.encode = encode;
    this.decode = decode;
  }

  boolean isEmpty(long folder) {
    return sizes.get(KeyBytes.of(folder)).isEmpty();
  }

  Optional<V> find(long top, String key) {
    return entries.count() == 0
        ? Optional.empty()
        : entries.get(walk(top, KeyBytes.of(key)).getLast().entryKey).map(decode);
  }

  /** Returns the value that had the name. */
  Optional<V> put(long top, String key, V value) {
    byte[] bytes = KeyBytes.of(key);
    return putEntry(makeFolders(top, bytes, bytes.length, bytes.length).entryKey, encode.apply(value)).map(decode);
  }

  /** Adds objects of one folder, whose names must be new. This walks down the tree only once. */
  void addSiblings(long top, List<Row<V>> siblings) {
    byte[] longest = siblings.stream().map(Row::key).max(Comparator.comparingInt(key -> key.length)).orElseThrow();
    Step last = makeFolders(top, longest, longest.length, longest.length);
    siblings.forEach(row -> entries.put(Step.of(last.folder, row.key(), last.start).entryKey, encode.apply(row.value())));
    resizeFolderOf(last.entryKey, siblings.size());
  }

  Optional<V> remove(long top, String key) {
    return removeLast(walk(top, KeyBytes.of(key))).map(decode);
  }

  Optional<byte[]> putEntry(byte[] entryKey, byte[] entry) {
    Optional<byte[]> former = entries.put(entryKey, entry);
    if (former.isEmpty()) {
      resizeFolderOf(entryKey, 1);
    }
    return former;
  }

  private Optional<byte[]> removeEntry(byte[] entryKey) {
    Optional<byte[]> former = entries.remove(entryKey);
    if (former.isPresent()) {
      resizeFolderOf(entryKey, -1);
    }
    return former;
  }

  private void resizeFolderOf(byte[] entryKey, int change) {
    byte[] folder = Arrays.copyOf(entryKey, Long.BYTES);
    long size = sizes.get(folder).orElse(0L) + change;
    var _ = size == 0 ? sizes.remove(folder) : sizes.put(folder, size);
  }

  /** In this method and the next two, the path ends with a slash. */
  Optional<Folder> folder(long top, String path) {
    List<Step> steps = walk(top, KeyBytes.of(path));
    return isFolder(steps.getLast().entryKey) ? Optional.empty() : folderAt(steps.get(steps.size() - 2));
  }

  /** Takes an existing folder out of the tree, with all its entries. */
  void unlink(long top, String path) {
    List<Step> steps = walk(top, KeyBytes.of(path));
    removeLast(steps.subList(0, steps.size() - 1));
  }

  /** Gives a folder with entries a path that does not exist yet. */
  void link(long top, String path, Folder folder) {
    byte[] bytes = KeyBytes.of(path);
    putEntry(makeFolders(top, bytes, bytes.length - 1, bytes.length + folder.longestKeyBytes).entryKey,
        Folder.CODEC.encode(folder));
  }

  /** Prepares the folders within the first bytes of the path for a key of this length. Returns the step after them. */
  private Step makeFolders(long top, byte[] path, int folderBytes, int keyBytes) {
    Step step = Step.of(top, path, 0);
    while (isFolder(step.entryKey) && step.end() <= folderBytes) {
      Optional<Folder> former = folderAt(step);
      Folder folder = former.orElseGet(() -> new Folder(ids.next(), 0)).withKeyOf(keyBytes - step.end());
      if (!former.equals(Optional.of(folder))) {
        putEntry(step.entryKey, Folder.CODEC.encode(folder));
      }
      step = step.into(folder, path);
    }
    return step;
  }

  /** Also removes the folders that become empty. */
  private Optional<byte[]> removeLast(List<Step> steps) {
    Optional<byte[]> former = removeEntry(steps.getLast().entryKey);
    for (int i = steps.size() - 1; i > 0 && isEmpty(steps.get(i).folder); i--) {
      removeEntry(steps.get(i - 1).entryKey);
    }
    return former;
  }

  /** The first object whose key is not below this one, with its whole key. */
  Optional<Row<V>> ceiling(long top, byte[] key) {
    boolean isDeepest = true;
    for (Step step : walk(top, key).reversed()) {
      byte[] from = isDeepest ? step.entryKey : KeyBytes.after(step.entryKey);
      Optional<Row<byte[]>> entry = entries.first(KeyBytes.of(step.folder), from);
      if (entry.isPresent()) {
        return Optional.of(firstObjectOf(entry.get(), Arrays.copyOf(key, step.start)));
      }
      isDeepest = false;
    }
    return Optional.empty();
  }

  /** This object and those that follow it in its folder, up to the next subfolder. */
  List<Row<V>> siblingsFrom(long top, byte[] key, int maxRows) {
    Step last = walk(top, key).getLast();
    byte[] folder = KeyBytes.of(last.folder);
    byte[] path = Arrays.copyOf(key, last.start);
    return entries.pageWhile(last.entryKey, maxRows, entry -> KeyBytes.startsWith(entry, folder) && !isFolder(entry))
        .stream()
        .map(entry -> new Row<>(KeyBytes.join(path, Arrays.copyOfRange(entry.key(), Long.BYTES, entry.key().length)),
            decode.apply(entry.value())))
        .toList();
  }

  private Row<V> firstObjectOf(Row<byte[]> start, byte[] path) {
    ByteArrayOutputStream key = new ByteArrayOutputStream();
    key.writeBytes(path);
    for (Row<byte[]> entry = start; ; entry = firstIn(Folder.CODEC.decodeTrusted(entry.value()).id).orElseThrow()) {
      key.write(entry.key(), Long.BYTES, entry.key().length - Long.BYTES);
      if (!isFolder(entry.key())) {
        return new Row<>(key.toByteArray(), decode.apply(entry.value()));
      }
    }
  }

  private Optional<Row<byte[]>> firstIn(long folder) {
    byte[] prefix = KeyBytes.of(folder);
    return entries.first(prefix, prefix);
  }

  /** Follows the key as far as its folders exist. The last step is that of the object, or of the first missing folder. */
  private List<Step> walk(long top, byte[] key) {
    List<Step> steps = new ArrayList<>();
    Optional<Step> next = Optional.of(Step.of(top, key, 0));
    while (next.isPresent()) {
      Step step = next.get();
      steps.add(step);
      next = folderAt(step).map(folder -> step.into(folder, key));
    }
    return steps;
  }

  private Optional<Folder> folderAt(Step step) {
    return isFolder(step.entryKey) ? entries.get(step.entryKey).map(Folder.CODEC::decodeTrusted) : Optional.empty();
  }

  private static boolean isFolder(byte[] entryKey) {
    return entryKey.length > Long.BYTES && entryKey[entryKey.length - 1] == '/';
  }
}
