package io.flotilla.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.cluster.access.AccessList;
import io.flotilla.cluster.access.Permissions;
import io.flotilla.kv.Key;
import io.flotilla.kv.SavedKey;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** Backups for tests. */
final class Samples {
  static final BackupHeader HEADER = new BackupHeader(Instant.parse("2026-12-26T17:00:00.250Z"), "1.0.0", 40);
  static final AccessList ACCESS = new AccessList(0,
      new TreeMap<>(Map.of("ops", Permissions.ALL, "shop",
          new Permissions(List.of("", "größe/"), List.of("cart/"), true, false, false))),
      new TreeMap<>(Map.of("ab".repeat(32), new AccessList.Token("0123456789ab", "ops", Optional.empty()),
          "cd".repeat(32), new AccessList.Token("ba9876543210", "shop", Optional.of(1_900_000_000_123L)))));
  /** In the order of their bytes. In UTF-16, the last two would be swapped. */
  static final List<SavedKey> KEYS = List.of(
      new SavedKey(Key.of("\0\n\"\\"), new byte[] {0, -1, -2}, 3, 9, 2, Optional.empty()),
      new SavedKey(Key.of("a"), new byte[] {'1'}, 1, 5, 5, Optional.empty()),
      new SavedKey(Key.of("empty"), new byte[0], 1, 40, 40, Optional.empty()),
      new SavedKey(Key.of("{job}owner"), "n1".getBytes(UTF_8), 2, 7, 6,
          Optional.of(new SavedKey.Lease(Long.MIN_VALUE + 1, "shop", Duration.ofSeconds(30), Duration.ofMillis(12_345)))),
      new SavedKey(Key.of("\uFF21"), new byte[200], 1, 1, 1, Optional.empty()),
      new SavedKey(Key.of("😀"), "größe".getBytes(UTF_8), 1, 3, 3, Optional.empty()));

  private Samples() {}

  static byte[] backupOf(List<SavedKey> keys) throws IOException {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    try (BackupWriter writer = new BackupWriter(file, HEADER, ACCESS)) {
      for (SavedKey key : keys) {
        writer.write(key);
      }
      writer.finish();
    }
    return file.toByteArray();
  }

  static List<SavedKey> randomKeys(Random random, int count) {
    return IntStream.range(0, count).mapToObj(i -> {
      byte[] value = new byte[random.nextInt(random.nextInt(50) == 0 ? 100_000 : 100)];
      random.nextBytes(value);
      return new SavedKey(Key.of("key/" + (1_000_000 + i)), value, 1 + random.nextInt(9), 20 + random.nextInt(20), 1,
          Optional.empty());
    }).toList();
  }

  static List<SavedKey> keysOf(byte[] file) throws IOException {
    try (BackupReader reader = BackupReader.open(new ByteArrayInputStream(file))) {
      List<SavedKey> keys = new ArrayList<>();
      for (Optional<SavedKey> key = reader.next(); key.isPresent(); key = reader.next()) {
        keys.add(key.get());
      }
      return keys;
    }
  }

  static String unpacked(byte[] file) throws IOException {
    try (InputStream text = new GZIPInputStream(new ByteArrayInputStream(file))) {
      return new String(text.readAllBytes(), UTF_8);
    }
  }

  static byte[] gzipped(byte[] bytes) throws IOException {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(file)) {
      out.write(bytes);
    }
    return file.toByteArray();
  }
}
