package io.flotilla.raft.machine;

import io.flotilla.persistence.SnapshotContent;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntConsumer;

/** The parts that a state machine has offered at one moment. One thread at a time may use it. */
public final class StateView implements StateParts, AutoCloseable {
  private static final int BUFFER_BYTES = 64 * 1024;
  private static final int HASH_BYTES = 16;

  private final SequencedMap<String, SnapshotContent> parts = new LinkedHashMap<>();
  private final List<Runnable> releases = new ArrayList<>();

  /** Hashes a machine on the calling thread. */
  public static SortedMap<String, String> hashesOf(StateMachine machine) {
    try (StateView view = new StateView()) {
      machine.offerForCheck(view);
      return view.hashes(_ -> { });
    }
  }

  @Override
  public void add(String name, SnapshotContent content) {
    if (parts.putIfAbsent(name, Objects.requireNonNull(content, "content")) != null) {
      throw new IllegalArgumentException("two parts of the state have the name " + name);
    }
  }

  @Override
  public void afterwards(Runnable release) {
    releases.add(release);
  }

  /** By part, the first half of its SHA-256. {@code onHashed} gets the size of each block, and may wait or throw. */
  public SortedMap<String, String> hashes(IntConsumer onHashed) {
    SortedMap<String, String> hashes = new TreeMap<>();
    while (!parts.isEmpty()) { // Each part is dropped at once. Otherwise it would keep old values until the largest one ends.
      Map.Entry<String, SnapshotContent> part = parts.pollFirstEntry();
      hashes.put(part.getKey(), hashOf(part.getValue(), onHashed));
    }
    return hashes;
  }

  private static String hashOf(SnapshotContent content, IntConsumer onHashed) {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      try (OutputStream out = new BufferedOutputStream(streamInto(digest, onHashed), BUFFER_BYTES)) {
        content.writeTo(out);
      }
      return HexFormat.of().formatHex(digest.digest(), 0, HASH_BYTES);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    } catch (NoSuchAlgorithmException missing) {
      throw new IllegalStateException("each JVM must have SHA-256", missing);
    }
  }

  private static OutputStream streamInto(MessageDigest digest, IntConsumer onHashed) {
    return new OutputStream() {
      @Override
      public void write(int value) {
        write(new byte[] {(byte) value}, 0, 1);
      }

      @Override
      public void write(byte[] bytes, int offset, int length) {
        digest.update(bytes, offset, length);
        onHashed.accept(length);
      }
    };
  }

  @Override
  public void close() {
    releases.forEach(Runnable::run);
  }
}
