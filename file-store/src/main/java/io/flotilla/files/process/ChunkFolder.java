package io.flotilla.files.process;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.SPARSE;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import io.flotilla.files.platform.ChunkDisk;
import io.flotilla.os.CarrierLimit;
import io.flotilla.os.DurableFiles;
import io.flotilla.os.PrivateFolders;
import io.flotilla.os.SyncProbe;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.LongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Chunks as the files {@code <id mod 256>/<id>.chunk} of a folder. It ignores all other files, and never deletes them.
 *
 * <p>A chunk has a versioned header, and blocks of up to 64 KiB. Each block has its length and a CRC-32C, which also covers
 * the chunk id and the offset.
 *
 * <p>Next to the chunks, {@code scrub-position} says where scrubbing resumes after a restart. The file {@code group} is
 * written before the namespace's group is deleted, as proof that the chunks may be deleted too.
 */
public final class ChunkFolder implements ChunkDisk {
  private static final int SUBFOLDERS = 256;
  private static final String UNFINISHED = ".new";
  private static final Pattern NAME = Pattern.compile("([1-9][0-9]{0,17})\\.chunk(\\.new)?");
  private static final Pattern SUBFOLDER = Pattern.compile("[0-9]{1,3}");

  private final Path root;
  private final FileStore fileSystem;
  private final SyncProbe probe;

  private ChunkFolder(Path root) throws IOException {
    this.root = root;
    createDurably(root);
    this.fileSystem = Files.getFileStore(root);
    this.probe = new SyncProbe(root);
  }

  /** Creates the folder if needed, and deletes the rebuilds that a crash has left unfinished. The parent must exist. */
  public static ChunkFolder open(Path root) throws IOException {
    ChunkFolder folder = new ChunkFolder(root.toAbsolutePath());
    for (long chunk : folder.find(id -> unfinished(folder.pathOf(id)))) {
      Files.delete(unfinished(folder.pathOf(chunk)));
    }
    return folder;
  }

  private Path pathOf(long chunk) {
    return root.resolve(chunk % SUBFOLDERS + "/" + chunk + ".chunk");
  }

  private static Path unfinished(Path path) {
    return path.resolveSibling(path.getFileName() + UNFINISHED);
  }

  @Override
  public NewFile create(long chunk) throws IOException {
    Path path = pathOf(chunk);
    createDurably(path.getParent());
    OpenFile file = new OpenFile(FileChannel.open(path, CREATE_NEW, WRITE));
    try {
      DurableFiles.sync(path.getParent());
      return file;
    } catch (IOException failure) {
      file.close();
      throw failure;
    }
  }

  @Override
  public Replacement replace(long chunk) throws IOException {
    return replace(pathOf(chunk));
  }

  private Replacement replace(Path path) throws IOException {
    createDurably(path.getParent());
    return new OpenReplacement(path);
  }

  @Override
  public int read(long chunk, int position, byte[] into, int offset, int length) throws IOException {
    return CarrierLimit.call(() -> fill(chunk, position, ByteBuffer.wrap(into, offset, length).slice()));
  }

  private int fill(long chunk, int position, ByteBuffer target) throws IOException {
    try (FileChannel file = FileChannel.open(pathOf(chunk), READ)) {
      while (target.hasRemaining() && file.read(target, (long) position + target.position()) >= 0) {
        // A read may return less than the file has.
      }
      return target.position();
    }
  }

  @Override
  public int read(long chunk, int position, ByteBuffer[] into) throws IOException {
    return CarrierLimit.call(() -> fillAll(chunk, position, into));
  }

  private int fillAll(long chunk, int position, ByteBuffer[] into) throws IOException {
    try (FileChannel file = FileChannel.open(pathOf(chunk), READ)) {
      file.position(position);
      while (into[into.length - 1].hasRemaining() && file.read(into) >= 0) {
        // A read may return less than the file has.
      }
      return (int) (file.position() - position);
    }
  }

  @Override
  public long length(long chunk) throws IOException {
    return Files.size(pathOf(chunk));
  }

  @Override
  public NavigableSet<Long> list() throws IOException {
    return find(this::pathOf);
  }

  /** The chunks that have a file with exactly this path. */
  private NavigableSet<Long> find(LongFunction<Path> pathOf) throws IOException {
    NavigableSet<Long> chunks = new TreeSet<>();
    for (Path folder : entriesOf(root)) {
      for (Path file : SUBFOLDER.matcher(folder.getFileName().toString()).matches() ? entriesOf(folder) : List.<Path>of()) {
        Matcher name = NAME.matcher(file.getFileName().toString());
        if (name.matches() && pathOf.apply(Long.parseLong(name.group(1))).equals(file)) {
          chunks.add(Long.parseLong(name.group(1)));
        }
      }
    }
    return chunks;
  }

  private static List<Path> entriesOf(Path folder) throws IOException {
    try (Stream<Path> entries = Files.list(folder)) {
      return entries.toList();
    } catch (NoSuchFileException | NotDirectoryException _) {
      return List.of();
    } catch (UncheckedIOException wrapped) {
      throw wrapped.getCause();
    }
  }

  @Override
  public void delete(long chunk) throws IOException {
    Files.deleteIfExists(pathOf(chunk));
  }

  @Override
  public Optional<String> readNote(String name) throws IOException {
    try {
      return Optional.of(Files.readString(root.resolve(name), StandardCharsets.ISO_8859_1).strip());
    } catch (NoSuchFileException _) {
      return Optional.empty();
    }
  }

  @Override
  public void writeNote(String name, String text) throws IOException {
    byte[] bytes = (text + "\n").getBytes(StandardCharsets.ISO_8859_1);
    try (Replacement file = replace(root.resolve(name))) {
      file.write(0, bytes, bytes.length);
      file.sync();
      file.publish();
    }
  }

  @Override
  public long capacityBytes() throws IOException {
    createDurably(root);
    return fileSystem.getTotalSpace();
  }

  @Override
  public long freeBytes() throws IOException {
    return CarrierLimit.call(() -> {
      createDurably(root);
      return fileSystem.getUsableSpace();
    });
  }

  @Override
  public CompletionStage<?> probe() {
    return probe.start();
  }

  @Override
  public void close() {
    probe.close();
  }

  /** Synchronized, so that no thread uses a new folder before its name is durable. An operator may have removed even the root. */
  private synchronized void createDurably(Path folder) throws IOException {
    for (Path missing : List.of(root, folder)) {
      if (!Files.isDirectory(missing)) {
        PrivateFolders.create(missing); // The root may be a mount point that other accounts can enter.
      }
    }
  }

  private static class OpenFile implements NewFile {
    private final FileChannel channel;

    OpenFile(FileChannel channel) {
      this.channel = channel;
    }

    @Override
    public void write(int position, byte[] bytes, int length) throws IOException {
      ByteBuffer source = ByteBuffer.wrap(bytes, 0, length);
      while (source.hasRemaining()) {
        channel.write(source, (long) position + source.position());
      }
    }

    @Override
    public void sync() throws IOException {
      channel.force(false);
    }

    @Override
    public void close() throws IOException {
      channel.close();
    }
  }

  private static final class OpenReplacement extends OpenFile implements Replacement {
    private final Path target;

    OpenReplacement(Path target) throws IOException {
      super(FileChannel.open(unfinished(target), CREATE, TRUNCATE_EXISTING, WRITE, SPARSE));
      this.target = target;
    }

    @Override
    public void publish() throws IOException {
      DurableFiles.rename(unfinished(target), target);
    }

    @Override
    public void close() throws IOException {
      super.close();
      Files.deleteIfExists(unfinished(target));
    }
  }
}
