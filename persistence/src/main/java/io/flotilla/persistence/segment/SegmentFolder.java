package io.flotilla.persistence.segment;

import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.flotilla.os.DurableFiles;
import io.flotilla.os.PrivateFolders;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The folder {@code journal} of a data folder. It is created with the first segment. Files with other names are left alone. */
public final class SegmentFolder implements SegmentFiles {
  private static final Logger LOG = LoggerFactory.getLogger(SegmentFolder.class);
  private static final String ENDING = ".segment";
  private static final Pattern NAME = Pattern.compile("([0-9]{8}|[1-9][0-9]{8,17})\\.segment");

  private final Path folder;
  private final Path markFile;
  private final boolean wantsDirectIo;
  /** Empty until the first file is opened for writing. */
  private volatile Optional<Boolean> isDirect = Optional.empty();
  private Optional<RandomAccessFile> mark = Optional.empty();
  private volatile boolean isNameSynced;
  private boolean hasWarned;

  public SegmentFolder(Path dataFolder, boolean wantsDirectIo) {
    this.folder = folderIn(dataFolder);
    this.markFile = folder.resolve("WRITTEN");
    this.wantsDirectIo = wantsDirectIo;
  }

  public static Path folderIn(Path dataFolder) {
    return dataFolder.resolve("journal");
  }

  @Override
  public List<Long> numbers() throws IOException {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(folder)) {
      return files.map(file -> file.getFileName().toString()).filter(NAME.asMatchPredicate())
          .map(name -> Long.valueOf(name.substring(0, name.length() - ENDING.length()))).toList();
    }
  }

  private Path pathOf(long number) {
    return folder.resolve(String.format(Locale.ROOT, "%08d%s", number, ENDING));
  }

  @Override
  public String placeOf(long number) {
    return pathOf(number).toString();
  }

  @Override
  public long sizeOf(long number) throws IOException {
    return Files.size(pathOf(number));
  }

  @Override
  public void create(long number) throws IOException {
    PrivateFolders.create(folder);
    Files.createFile(pathOf(number));
  }

  /** An earlier process may have created the folder, and died before it synced that name. */
  @Override
  public void syncNames() throws IOException {
    DurableFiles.sync(folder);
    if (!isNameSynced) {
      DurableFiles.syncName(folder);
      isNameSynced = true;
    }
  }

  @Override
  public Output open(long number) throws IOException {
    Path file = pathOf(number);
    if (isDirect.isEmpty()) {
      isDirect = Optional.of(wantsDirectIo && allowsDirectIo(file));
    }
    return new ChannelOutput(isDirect.get() ? FileChannel.open(file, WRITE, directOption()) : FileChannel.open(file, WRITE));
  }

  /** Some file systems refuse the option. With larger blocks, as on ZFS, Java refuses the read. */
  private boolean allowsDirectIo(Path file) {
    try (FileChannel channel = FileChannel.open(file, READ, directOption()); Arena arena = Arena.ofConfined()) {
      int _ = channel.read(arena.allocate(BLOCK_BYTES, BLOCK_BYTES).asByteBuffer(), 0);
      return true;
    } catch (IOException | UnsupportedOperationException refusal) {
      LOG.info("The journal in {} uses the page cache, because direct I/O is refused: {}", folder, refusal.getMessage());
      return false;
    }
  }

  /** The compiler warns of any use of this class by its name, although the JDK exports it. */
  private static OpenOption directOption() {
    try {
      return (OpenOption) Class.forName("com.sun.nio.file.ExtendedOpenOption").getField("DIRECT").get(null);
    } catch (ReflectiveOperationException e) {
      throw new UnsupportedOperationException("this Java lacks the module jdk.unsupported", e);
    }
  }

  /** A sealed file is read through the page cache, so that the replays of many groups read the disk only once. */
  @Override
  public void read(long number, boolean isOpen, int position, byte[] into, int length) throws IOException {
    if (isOpen && isDirect.orElse(false)) {
      readDirectly(pathOf(number), position, into, length);
    } else {
      try (RandomAccessFile file = new RandomAccessFile(pathOf(number).toFile(), "r")) {
        file.seek(position);
        file.readFully(into, 0, length);
      }
    }
  }

  /** The cache could keep a block that a direct write is replacing. Each read has its own channel, because an interrupt closes it. */
  private static void readDirectly(Path file, int position, byte[] into, int length) throws IOException {
    int skipped = position % BLOCK_BYTES;
    int wanted = skipped + length;
    try (FileChannel channel = FileChannel.open(file, READ, directOption()); Arena arena = Arena.ofConfined()) {
      ByteBuffer blocks = arena.allocate((long) Math.ceilDiv(wanted, BLOCK_BYTES) * BLOCK_BYTES, BLOCK_BYTES).asByteBuffer();
      while (blocks.position() < wanted) {
        if (blocks.position() % BLOCK_BYTES != 0 || channel.read(blocks, (long) position - skipped + blocks.position()) < 0) {
          throw new EOFException(file.toString());
        }
      }
      blocks.get(skipped, into, 0, length);
    }
  }

  @Override
  public boolean hasOtherLinks(long number) throws IOException {
    boolean countsLinks = folder.getFileSystem().supportedFileAttributeViews().contains("unix");
    return !countsLinks || (Integer) Files.getAttribute(pathOf(number), "unix:nlink") > 1;
  }

  /** Gives another data folder a sealed file: as a hard link, or as a copy if that fails. Blocks, and does not sync. */
  public void share(long number, SegmentFolder other) throws IOException {
    PrivateFolders.create(other.folder);
    try {
      Files.createLink(other.pathOf(number), pathOf(number));
    } catch (IOException | UnsupportedOperationException _) {
      Files.copy(pathOf(number), other.pathOf(number));
    }
  }

  @Override
  public void delete(long number) throws IOException {
    Files.deleteIfExists(pathOf(number));
  }

  @Override
  public byte[] readMark() throws IOException {
    if (!Files.isRegularFile(markFile)) {
      return new byte[0];
    }
    try (InputStream in = Files.newInputStream(markFile)) {
      return in.readNBytes(SyncMark.BYTES);
    }
  }

  @Override
  public synchronized void writeMark(byte[] content) {
    try {
      if (mark.isEmpty()) {
        mark = Optional.of(new RandomAccessFile(markFile.toFile(), "rw"));
      }
      mark.get().seek(0);
      mark.get().write(content);
    } catch (IOException failure) {
      warn(failure);
    }
  }

  @Override
  public synchronized void close() {
    try {
      if (mark.isPresent()) {
        mark.get().close();
      }
    } catch (IOException failure) {
      warn(failure);
    }
  }

  private void warn(IOException failure) {
    if (!hasWarned) {
      LOG.warn("Could not update {}: {}", markFile, failure.toString());
    }
    hasWarned = true;
  }

  private record ChannelOutput(FileChannel channel) implements Output {
    @Override
    public void write(ByteBuffer blocks, long position) throws IOException {
      for (long next = position; blocks.hasRemaining(); ) {
        next += channel.write(blocks, next);
      }
    }

    /** Direct I/O bypasses the page cache, but not the cache of the disk. */
    @Override
    public void sync() throws IOException {
      channel.force(false);
    }

    @Override
    public void close() throws IOException {
      channel.close();
    }
  }
}
