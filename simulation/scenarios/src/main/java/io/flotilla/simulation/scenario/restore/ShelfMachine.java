package io.flotilla.simulation.scenario.restore;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.persistence.SnapshotContent;
import io.flotilla.raft.machine.StateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** An application's state machine: texts by their names. The command "NAME=TEXT" sets one, and "NAME" deletes it. */
final class ShelfMachine implements StateMachine {
  private final SortedMap<String, String> texts = new TreeMap<>();

  @Override
  public byte[] apply(long index, long timeMillis, byte[] command) {
    apply(new String(command, UTF_8));
    return new byte[0];
  }

  private void apply(String command) {
    String[] parts = command.split("=", 2);
    var _ = parts.length == 2 ? texts.put(parts[0], parts[1]) : texts.remove(parts[0]);
  }

  /** A missing name has the empty text. */
  @Override
  public Optional<byte[]> query(byte[] name) {
    return Optional.of(texts.getOrDefault(new String(name, UTF_8), "").getBytes(UTF_8));
  }

  @Override
  public SnapshotContent snapshot() {
    byte[] frozen = texts.entrySet().stream().map(text -> text.getKey() + "=" + text.getValue())
        .collect(Collectors.joining("\n")).getBytes(UTF_8);
    return out -> out.write(frozen);
  }

  @Override
  public void restore(InputStream content) throws IOException {
    texts.clear();
    new String(content.readAllBytes(), UTF_8).lines().forEach(this::apply);
  }

  @Override
  public long sizeBytes() {
    return texts.values().stream().mapToLong(String::length).sum();
  }
}
