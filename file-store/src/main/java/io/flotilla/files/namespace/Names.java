package io.flotilla.files.namespace;

import io.flotilla.codec.RecordCodec;
import io.flotilla.files.namespace.Rows.Row;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The tree of names. A key is cut after each slash, and an entry's key is the id of its folder followed by one segment. So a walk
 * gives the byte order of whole keys: {@code a}, {@code a-b}, {@code a/x}, {@code a0}. The key {@code a/} is an object with an
 * empty name in the folder {@code a/}. A folder exists while it has entries.
 *
 * <p>Each method takes the id of a top folder, such as a bucket. Entries stay encoded, which halves their memory. No method is
 * recursive, because a key may have a thousand segments.
 */
final class Names {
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

  final Rows<byte[]> entries = new Rows<>(value -> ARRAY_BYTES + value.length, _ -> Rows.NEVER);
  long lastFolderId;
  long objects;
  long objectBytes;

  long newFolderId() {
    return ++lastFolderId;
  }

  boolean isEmpty(long folder) {
    return firstIn(folder).isEmpty();
  }

  Optional<StoredObject> find(long top, String key) {
    return entries.get(walk(top, KeyBytes.of(key)).getLast().entryKey).map(StoredObject.CODEC::decodeTrusted);
  }

  /** Returns the object that had the name. */
  Optional<StoredObject> put(long top, String key, StoredObject object) {
    byte[] bytes = KeyBytes.of(key);
    Step step = makeFolders(top, bytes, bytes.length, bytes.length);
    objects++;
    objectBytes += object.info().sizeBytes();
    return entries.put(step.entryKey, StoredObject.CODEC.encode(object)).map(this::discount);
  }

  Optional<StoredObject> remove(long top, String key) {
    return removeLast(walk(top, KeyBytes.of(key))).map(this::discount);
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
    entries.put(makeFolders(top, bytes, bytes.length - 1, bytes.length + folder.longestKeyBytes).entryKey, Folder.CODEC.encode(folder));
  }

  /** Prepares the folders within the first bytes of the path for a key of this length. Returns the step after them. */
  private Step makeFolders(long top, byte[] path, int folderBytes, int keyBytes) {
    Step step = Step.of(top, path, 0);
    while (isFolder(step.entryKey) && step.end() <= folderBytes) {
      Optional<Folder> former = folderAt(step);
      Folder folder = former.orElseGet(() -> new Folder(newFolderId(), 0)).withKeyOf(keyBytes - step.end());
      if (!former.equals(Optional.of(folder))) {
        entries.put(step.entryKey, Folder.CODEC.encode(folder));
      }
      step = step.into(folder, path);
    }
    return step;
  }

  /** Also removes the folders that become empty. */
  private Optional<byte[]> removeLast(List<Step> steps) {
    Optional<byte[]> former = entries.remove(steps.getLast().entryKey);
    for (int i = steps.size() - 1; i > 0 && isEmpty(steps.get(i).folder); i--) {
      entries.remove(steps.get(i - 1).entryKey);
    }
    return former;
  }

  private StoredObject discount(byte[] entry) {
    StoredObject object = StoredObject.CODEC.decodeTrusted(entry);
    objects--;
    objectBytes -= object.info().sizeBytes();
    return object;
  }

  /** The first object whose key is not below this one, with its whole key. */
  Optional<Row<StoredObject>> ceiling(long top, byte[] key) {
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

  private Row<StoredObject> firstObjectOf(Row<byte[]> start, byte[] path) {
    ByteArrayOutputStream key = new ByteArrayOutputStream();
    key.writeBytes(path);
    for (Row<byte[]> entry = start; ; entry = firstIn(Folder.CODEC.decodeTrusted(entry.value()).id).orElseThrow()) {
      key.write(entry.key(), Long.BYTES, entry.key().length - Long.BYTES);
      if (!isFolder(entry.key())) {
        return new Row<>(key.toByteArray(), StoredObject.CODEC.decodeTrusted(entry.value()));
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
