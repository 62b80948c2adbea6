package io.flotilla.scenarios.tutorial;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.persistence.SnapshotContent;
import io.flotilla.raft.machine.StateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Optional;

/** A state machine that appends each command to one text. */
final class Notebook implements StateMachine {
  /** The query for the whole text. */
  static final byte[] TEXT = {0};
  /** The query for the part that this instance got from a snapshot. It is only for tests, because replicas differ in it. */
  static final byte[] RESTORED = {1};

  private String text = "";
  private String restored = "";

  @Override
  public byte[] apply(long index, long timeMillis, byte[] command) {
    text += new String(command, UTF_8);
    return text.getBytes(UTF_8);
  }

  @Override
  public Optional<byte[]> query(byte[] query) {
    return Optional.of((Arrays.equals(query, RESTORED) ? restored : text).getBytes(UTF_8));
  }

  @Override
  public SnapshotContent snapshot() {
    String frozen = text; // Another thread writes the content later.
    return out -> out.write(frozen.getBytes(UTF_8));
  }

  @Override
  public void restore(InputStream content) throws IOException {
    restored = new String(content.readAllBytes(), UTF_8);
    text = restored;
  }

  @Override
  public long sizeBytes() {
    return text.length();
  }
}
