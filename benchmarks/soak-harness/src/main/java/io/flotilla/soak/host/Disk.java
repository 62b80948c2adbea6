package io.flotilla.soak.host;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** A host's file system, in a loop device. The kernel frees the device when the file system is unmounted. */
public final class Disk {
  private static final long SIZE_BYTES = 2L << 30;
  private static final Duration UNMOUNT_LIMIT = Duration.ofMinutes(1);
  private static final long BLOCK_BYTES = 4096;

  enum Type { XFS, EXT4 }

  private final Type type;
  private final Path image;
  private final Path root;

  Disk(Type type, Path folder) throws IOException, InterruptedException {
    this.type = type;
    image = folder.resolve("disk.img");
    root = Files.createDirectory(folder.resolve("disk"));
    format();
  }

  Path root() {
    return root;
  }

  /** Replaces the disk with an empty one. */
  void replace() throws IOException, InterruptedException {
    unmount();
    Files.delete(image);
    format();
  }

  /** Stops all writing without a flush of the data or of the journal. The command sends the ioctl 0x8004587D with the flag 2. */
  void cutPower() throws IOException, InterruptedException {
    Shell.run("xfs_io", "-x", "-c", "shutdown", root);
    try {
      Files.createFile(root.resolve("proof"));
    } catch (IOException _) {
      return;
    }
    throw new IOException(root + " still takes writes after its power was cut");
  }

  /** Discards the page cache, and replays the file system's journal. */
  void mountAgain() throws IOException, InterruptedException {
    unmount();
    mount();
  }

  /** Each write waits until {@link #thaw}. So does a signal to a process that writes, even SIGKILL. */
  public void freeze() throws IOException, InterruptedException {
    // For any other folder, fsfreeze would act on the machine's own file system.
    Shell.run("mountpoint", root);
    Files.createFile(frozenMark());
    Shell.run("fsfreeze", "--freeze", root);
  }

  /** Does nothing unless the disk is frozen. */
  public void thaw() throws IOException, InterruptedException {
    if (Files.exists(frozenMark())) {
      Shell.run("fsfreeze", "--unfreeze", root);
      Files.delete(frozenMark());
    }
  }

  /** Takes all free space. A later call also takes the space that the node has freed meanwhile. */
  public void fill() throws IOException, InterruptedException {
    long bytes = freeBytes();
    while (bytes >= BLOCK_BYTES) {
      try {
        Shell.run("fallocate", "--offset", Files.exists(filler()) ? Files.size(filler()) : 0, "--length", bytes, filler());
        bytes = Math.min(bytes / 2, freeBytes());
      } catch (IOException failure) {
        if (!failure.getMessage().contains("No space left")) {
          throw failure;
        }
        bytes /= 2;
      }
    }
  }

  public void makeRoom() throws IOException {
    Files.deleteIfExists(filler());
  }

  /** The space that the node's files take. It includes deleted files that are still open. */
  public long usedBytes() throws IOException {
    FileStore store = Files.getFileStore(root);
    return store.getTotalSpace() - store.getUnallocatedSpace();
  }

  private long freeBytes() throws IOException {
    return Files.getFileStore(root).getUsableSpace();
  }

  /** If this program is killed, {@code benchmarks/soak} thaws the disks that have this file. */
  private Path frozenMark() {
    return image.resolveSibling("frozen");
  }

  private Path filler() {
    return root.resolve("filler");
  }

  private void format() throws IOException, InterruptedException {
    try (RandomAccessFile file = new RandomAccessFile(image.toFile(), "rw")) {
      file.setLength(SIZE_BYTES);
    }
    switch (type) {
      case XFS -> Shell.run("mkfs.xfs", "-q", image);
      // Otherwise a twentieth of the disk would be kept for root, and so for the node.
      case EXT4 -> Shell.run("mkfs.ext4", "-q", "-m", "0", image);
    }
    mount();
  }

  /** The JVMs of tasks keep the disk busy until they have noticed the end of their node. */
  private void unmount() throws IOException, InterruptedException {
    if (!Time.holdsWithin(UNMOUNT_LIMIT, this::tryToUnmount)) {
      Shell.run("umount", root);
    }
  }

  private boolean tryToUnmount() throws InterruptedException {
    try {
      Shell.run("umount", root);
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  private void mount() throws IOException, InterruptedException {
    Shell.run("mount", "-o", "loop", image, root);
  }
}
