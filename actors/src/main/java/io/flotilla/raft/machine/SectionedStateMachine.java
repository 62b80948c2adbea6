package io.flotilla.raft.machine;

import io.flotilla.codec.Level;
import io.flotilla.codec.Since;
import io.flotilla.persistence.SnapshotContent;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Several independent state machines that share one log: a base and sections. If the first byte of a command or query is the tag of a section,
 * that section gets it, without the tag. The base gets all others unchanged.
 *
 * <p>Tags are negative, so the base's commands and queries must never begin with a negative byte.
 *
 * <p>A section whose class has {@link Since} exists only from that level on. Otherwise an older program could not read the snapshots.
 *
 * <p>A snapshot consists of the number of parts, and each part's tag (0 for the base), length and content. Each part is first written to memory
 * to determine its length, so sections should hold no more than some megabytes.
 */
public final class SectionedStateMachine implements StateMachine {
  private static final byte BASE = 0;

  private final StateMachine base;
  private final SortedMap<Byte, StateMachine> allSections;
  /** Those that exist at the group's level. */
  private SortedMap<Byte, StateMachine> sections;

  /**
   * Combines a base and sections.
   *
   * @param sections by tag. Tags are negative
   */
  public SectionedStateMachine(StateMachine base, Map<Byte, StateMachine> sections) {
    this.base = base;
    this.allSections = new TreeMap<>(sections);
    if (allSections.keySet().stream().anyMatch(tag -> tag >= 0 || tag == LevelProtocol.TAG)) {
      throw new IllegalArgumentException("a section's tag must be from -127 to -1: " + allSections.keySet());
    }
    this.sections = sectionsAt(Level.FIRST);
  }

  private SortedMap<Byte, StateMachine> sectionsAt(int level) {
    SortedMap<Byte, StateMachine> existing = new TreeMap<>(allSections);
    existing.values().removeIf(section -> {
      Since since = section.getClass().getAnnotation(Since.class);
      return since != null && since.value() > level;
    });
    return existing;
  }

  /** Adds the tag to a command or query for a section. */
  public static byte[] tagged(byte tag, byte[] content) {
    byte[] tagged = new byte[content.length + 1];
    tagged[0] = tag;
    System.arraycopy(content, 0, tagged, 1, content.length);
    return tagged;
  }

  @Override
  public byte[] apply(long index, long timeMillis, byte[] command) {
    return section(command).map(section -> section.apply(index, timeMillis, untagged(command)))
        .orElseGet(() -> base.apply(index, timeMillis, command));
  }

  @Override
  public CommandCheck commandCheck() {
    CommandCheck ofBase = base.commandCheck();
    Map<Byte, CommandCheck> byTag = new TreeMap<>();
    sections.forEach((tag, section) -> byTag.put(tag, section.commandCheck()));
    return command -> command.length > 0 && byTag.containsKey(command[0])
        ? byTag.get(command[0]).refusalOf(untagged(command)) : ofBase.refusalOf(command);
  }

  @Override
  public Optional<byte[]> query(byte[] query) {
    return section(query).map(section -> section.query(untagged(query))).orElseGet(() -> base.query(query));
  }

  @Override
  public SnapshotContent snapshot() {
    SortedMap<Byte, SnapshotContent> frozen = new TreeMap<>();
    frozen.put(BASE, base.snapshot());
    sections.forEach((tag, section) -> frozen.put(tag, section.snapshot()));
    return out -> write(frozen, out);
  }

  @Override
  public void restore(InputStream content) throws IOException {
    DataInputStream in = new DataInputStream(content);
    for (int left = in.readByte(); left > 0; left--) {
      byte tag = in.readByte();
      StateMachine part = tag == BASE ? base : sections.get(tag);
      if (part == null) {
        throw new IOException("the snapshot has an unknown section %d, perhaps from a newer version".formatted(tag));
      }
      byte[] bytes = new byte[in.readInt()];
      in.readFully(bytes);
      part.restore(new ByteArrayInputStream(bytes));
    }
  }

  @Override
  public void offerForCheck(StateParts parts) {
    base.offerForCheck(parts);
    sections.forEach((tag, section) -> section.offerForCheck(parts.within("section " + tag)));
  }

  @Override
  public long sizeBytes() {
    long bytes = base.sizeBytes();
    for (StateMachine section : sections.values()) {
      bytes += section.sizeBytes();
    }
    return bytes;
  }

  @Override
  public void useLevel(int level) {
    base.useLevel(level);
    sections = sectionsAt(level);
    sections.values().forEach(section -> section.useLevel(level));
  }

  private Optional<StateMachine> section(byte[] content) {
    return content.length == 0 ? Optional.empty() : Optional.ofNullable(sections.get(content[0]));
  }

  private static byte[] untagged(byte[] tagged) {
    byte[] content = new byte[tagged.length - 1];
    System.arraycopy(tagged, 1, content, 0, content.length);
    return content;
  }

  private static void write(SortedMap<Byte, SnapshotContent> parts, OutputStream out) throws IOException {
    DataOutputStream data = new DataOutputStream(out);
    data.writeByte(parts.size());
    for (Map.Entry<Byte, SnapshotContent> part : parts.entrySet()) {
      ByteArrayOutputStream content = new ByteArrayOutputStream();
      part.getValue().writeTo(content);
      data.writeByte(part.getKey());
      data.writeInt(content.size());
      content.writeTo(data);
    }
    data.flush();
  }
}
