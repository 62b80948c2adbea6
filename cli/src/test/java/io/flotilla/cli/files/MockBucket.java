package io.flotilla.cli.files;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The content of a {@link MockStore}'s only bucket. */
public final class MockBucket {
  /** A delete marker has no bytes. */
  record Version(String key, String id, Optional<byte[]> bytes, String etag, Instant modified) {}

  record Upload(String key, SortedMap<Integer, byte[]> parts) {}

  /** The newest first. */
  final List<Version> versions = new ArrayList<>();
  final SortedMap<String, Upload> uploads = new TreeMap<>();
  private final boolean keepsVersions;
  private Instant now = Instant.parse("2030-01-01T00:00:00Z");
  private long lastId = 1_000_000;

  MockBucket(boolean keepsVersions) {
    this.keepsVersions = keepsVersions;
  }

  public synchronized void put(String key, byte[] bytes) {
    add(key, Optional.of(bytes), MockStore.md5Of(bytes));
  }

  public synchronized void delete(String key) {
    add(key, Optional.empty(), "");
  }

  synchronized void add(String key, Optional<byte[]> bytes, String etag) {
    if (!keepsVersions) {
      versions.removeIf(version -> version.key.equals(key));
    }
    if (keepsVersions || bytes.isPresent()) {
      now = now.plusMillis(1);
      versions.addFirst(new Version(key, Long.toString(++lastId), bytes, etag, now));
    }
  }

  /** Returns the upload's id. */
  public synchronized String beginUpload(String key) {
    String id = Long.toString(++lastId);
    uploads.put(id, new Upload(key, new TreeMap<>()));
    return id;
  }

  public synchronized void passDay() {
    now = now.plusSeconds(86_400);
  }

  synchronized boolean isOfToday(Version version) {
    return version.modified.plusSeconds(86_400).isAfter(now);
  }

  synchronized Optional<Version> current(String key) {
    return versions.stream().filter(version -> version.key.equals(key)).findFirst().filter(version -> version.bytes.isPresent());
  }

  /** The key of each version and marker. */
  public synchronized List<String> keysOfVersions() {
    return versions.stream().map(Version::key).toList();
  }

  public synchronized List<String> keysOfUploads() {
    return uploads.values().stream().map(Upload::key).toList();
  }

  /** The bytes of all versions, except for those of a repository's marks. */
  public synchronized long storedBytes() {
    return versions.stream().filter(version -> !version.key.contains("/running/")).flatMap(version -> version.bytes.stream())
        .mapToLong(bytes -> bytes.length).sum();
  }
}
