package io.flotilla.scenarios.disk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** A small file system in a Linux mount namespace. It disappears with its processes, even if the tests are killed. */
public final class SmallDisk implements AutoCloseable {
  private static final int BLOCK_BYTES = 64 << 10;

  private final Process holder;
  private final Path root;

  private SmallDisk(Process holder, Path folder) {
    this.holder = holder;
    this.root = Path.of("/proc/" + holder.pid() + "/root" + folder);
  }

  /** Skips the test if this user cannot mount. */
  public static SmallDisk mount(Path folder, int mebibytes) throws IOException {
    String script = "exec unshare -rm sh -c 'mount -t tmpfs -o size=%dm none \"$0\" && echo mounted && exec cat' \"$0\""
        .formatted(mebibytes);
    Process holder = new ProcessBuilder("sh", "-c", script, Files.createDirectory(folder).toString())
        .redirectErrorStream(true).start();
    String said = holder.inputReader(UTF_8).readLine();
    assumeTrue("mounted".equals(said), "needs unshare, and the right to mount a file system: " + said);
    return new SmallDisk(holder, folder.toRealPath());
  }

  /** A shell command that runs the shell's arguments where the disk is mounted. */
  public String enter() {
    return "exec nsenter --target %d --user --mount --preserve-credentials \"$@\"".formatted(holder.pid());
  }

  public long freeBytes() {
    return root.toFile().getUsableSpace();
  }

  /** Takes space, as another program would. */
  public void occupy(long bytes) throws IOException {
    try (OutputStream out = Files.newOutputStream(root.resolve("hog"), StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
      for (long left = bytes; left > 0; left -= BLOCK_BYTES) {
        out.write(new byte[BLOCK_BYTES]);
      }
    }
  }

  /** Frees a part of what {@link #occupy} has taken. */
  void vacate(long bytes) throws IOException {
    try (FileChannel hog = FileChannel.open(root.resolve("hog"), StandardOpenOption.WRITE)) {
      hog.truncate(hog.size() - bytes);
    }
  }

  /** Frees all that {@link #occupy} has taken. */
  void vacate() throws IOException {
    Files.deleteIfExists(root.resolve("hog"));
  }

  @Override
  public void close() {
    holder.destroyForcibly().onExit().join();
  }
}
