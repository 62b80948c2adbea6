package io.flotilla.persistence.segment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Files in memory. A power cut keeps any subset of the unsynced sectors, lengths and names. */
final class FakeFiles implements SegmentFiles {
  private static final int SECTOR_BYTES = 512;

  private record Sector(int position, byte[] bytes) {}

  static final class File {
    /** What a read gets. */
    byte[] cached = new byte[0];
    private byte[] durable = new byte[0];
    private final List<Sector> unsynced = new ArrayList<>();
    /** Until then, a durable name may point to nothing. */
    private boolean wasSynced;

    private void store(Sector sector) {
      if (sector.position < durable.length) {
        System.arraycopy(sector.bytes, 0, durable, sector.position, SECTOR_BYTES);
      }
    }
  }

  final Map<Long, File> files = new TreeMap<>();
  final Set<Long> linked = new HashSet<>();
  byte[] mark = new byte[0];
  /** The sync after so many others fails, and forgets the unsynced sectors as Linux does. They stay in the cache. */
  long goodSyncs = Long.MAX_VALUE;
  /** Longer writes fail after their first block. */
  boolean failsWrite;
  long writtenBytes;
  /** Reads and deletions of these fail. */
  final Set<Long> broken = new HashSet<>();
  private final Map<Long, File> durableNames = new TreeMap<>();
  private final List<byte[]> olderMarks = new ArrayList<>();
  private final Power power;

  FakeFiles(Power power) {
    this.power = power;
  }

  void cutPower(Random random) {
    Set<Long> names = new TreeSet<>(files.keySet());
    names.addAll(durableNames.keySet());
    for (long name : names) {
      File file = random.nextBoolean() ? files.remove(name) : durableNames.get(name);
      files.remove(name);
      if (file != null && (file.wasSynced || random.nextBoolean())) {
        tear(file, random);
        files.put(name, file);
      }
    }
    durableNames.clear();
    durableNames.putAll(files);
    olderMarks.add(mark);
    mark = olderMarks.get(random.nextInt(olderMarks.size()));
    olderMarks.clear();
  }

  private static void tear(File file, Random random) {
    int sectors = (file.cached.length - file.durable.length) / SECTOR_BYTES;
    file.durable = Arrays.copyOf(file.durable, file.durable.length + SECTOR_BYTES * (random.nextBoolean() ? sectors : random.nextInt(sectors + 1)));
    double keptShare = random.nextInt(5) / 4.0;
    file.unsynced.stream().filter(_ -> random.nextDouble() < keptShare).forEach(file::store);
    file.unsynced.clear();
    file.cached = file.durable.clone();
    file.wasSynced = true;
  }

  long sizeBytes() {
    return files.values().stream().mapToLong(file -> file.cached.length).sum();
  }

  private File fileOf(long number) throws IOException {
    if (!files.containsKey(number)) {
      throw new NoSuchFileException(placeOf(number));
    }
    return files.get(number);
  }

  @Override
  public List<Long> numbers() {
    return List.copyOf(files.keySet());
  }

  @Override
  public String placeOf(long number) {
    return "file-" + number + ".segment";
  }

  @Override
  public long sizeOf(long number) throws IOException {
    return fileOf(number).cached.length;
  }

  @Override
  public void create(long number) throws IOException {
    power.step();
    if (files.putIfAbsent(number, new File()) != null) {
      throw new FileAlreadyExistsException(placeOf(number));
    }
  }

  @Override
  public void syncNames() {
    power.step();
    durableNames.clear();
    durableNames.putAll(files);
  }

  @Override
  public Output open(long number) throws IOException {
    File file = fileOf(number);
    return new Output() {
      @Override
      public void write(ByteBuffer blocks, long position) throws IOException {
        power.step();
        boolean isCut = failsWrite && blocks.remaining() > BLOCK_BYTES;
        blocks.limit(isCut ? BLOCK_BYTES : blocks.limit());
        assertThat(position % BLOCK_BYTES + blocks.remaining() % BLOCK_BYTES + blocks.alignmentOffset(0, BLOCK_BYTES)).isZero();
        writtenBytes += blocks.remaining();
        file.cached = Arrays.copyOf(file.cached, Math.max(file.cached.length, (int) position + blocks.remaining()));
        for (int next = (int) position; blocks.hasRemaining(); next += SECTOR_BYTES) {
          blocks.get(file.cached, next, SECTOR_BYTES);
          file.unsynced.add(new Sector(next, Arrays.copyOfRange(file.cached, next, next + SECTOR_BYTES)));
        }
        if (isCut) {
          throw new IOException("Input/output error");
        }
      }

      @Override
      public void sync() throws IOException {
        power.step();
        if (goodSyncs-- == 0) {
          file.unsynced.clear();
          throw new IOException("Input/output error");
        }
        file.durable = Arrays.copyOf(file.durable, file.cached.length);
        file.unsynced.forEach(file::store);
        file.unsynced.clear();
        file.wasSynced = true;
      }

      @Override
      public void close() {}
    };
  }

  @Override
  public void read(long number, boolean isOpen, int position, byte[] into, int length) throws IOException {
    throwIfBroken(number);
    if (position + length > sizeOf(number)) {
      throw new EOFException();
    }
    System.arraycopy(fileOf(number).cached, position, into, 0, length);
  }

  @Override
  public boolean hasOtherLinks(long number) {
    return linked.contains(number);
  }

  @Override
  public void delete(long number) throws IOException {
    power.step();
    throwIfBroken(number);
    files.remove(number);
  }

  private void throwIfBroken(long number) throws IOException {
    if (broken.contains(number)) {
      throw new IOException("Input/output error");
    }
  }

  @Override
  public byte[] readMark() {
    return mark;
  }

  @Override
  public void writeMark(byte[] content) {
    power.step();
    olderMarks.add(mark);
    mark = content;
  }

  @Override
  public void close() {}
}
