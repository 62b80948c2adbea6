package io.flotilla.backup.repository;

import io.flotilla.backup.BadFileException;
import io.flotilla.backup.age.AgeKey;
import io.flotilla.backup.age.AgeRanges;
import io.flotilla.backup.age.Encryption;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Keeps each file of another storage as one age file. Drafts are encrypted as they are written, so no plain byte reaches the
 * storage's disk. Sizes and positions are those of the plain bytes.
 */
public final class EncryptedStorage implements Storage {
  private final Storage stored;
  private final AgeKey key;
  /** By the names of packs, which never change. It saves a request and a key exchange for each read. Empty if the header is damaged. */
  private final Map<String, Optional<AgeRanges>> opened = new ConcurrentHashMap<>();

  public EncryptedStorage(Storage stored, AgeKey key) {
    this.stored = stored;
    this.key = key;
  }

  @Override
  public Storage underlying() {
    return stored;
  }

  @Override
  public Encryption encryption() {
    return key;
  }

  @Override
  public List<Item> list(String folder) throws IOException {
    return stored.list(folder).stream()
        .map(item -> new Item(item.name(), AgeRanges.plainSizeOf(item.sizeBytes()), item.modified())).toList();
  }

  @Override
  public byte[] read(String name, long from, int length) throws IOException {
    if (!opened.containsKey(name)) {
      opened.put(name, open(name));
    }
    AgeRanges ranges = opened.get(name).orElseThrow(() -> new DamagedException(name, false));
    try {
      return ranges.read((start, bytes) -> stored.read(name, start, bytes), from, length);
    } catch (BadFileException _) {
      throw new DamagedException(name, false);
    }
  }

  private Optional<AgeRanges> open(String name) throws IOException {
    try {
      return Optional.of(key.rangesOf(stored.read(name, 0, AgeRanges.HEADER_BYTES)));
    } catch (BadFileException _) {
      return Optional.empty();
    }
  }

  @Override
  public LocalFile fetch(String name) throws IOException {
    return stored.fetch(name).with(key);
  }

  @Override
  public LocalFile newDraft() throws IOException {
    return stored.newDraft().with(key);
  }

  @Override
  public void store(LocalFile draft, String name) throws IOException {
    stored.store(draft, name);
  }

  @Override
  public void sync(Collection<String> names) throws IOException {
    stored.sync(names);
  }

  @Override
  public void delete(String name) throws IOException {
    stored.delete(name);
  }

  @Override
  public void close() throws IOException {
    stored.close();
  }

  @Override
  public String toString() {
    return stored.toString();
  }
}
