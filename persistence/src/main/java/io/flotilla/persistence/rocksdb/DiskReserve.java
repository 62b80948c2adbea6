package io.flotilla.persistence.rocksdb;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reserves space on one disk with a file. When the disk is full, the file is deleted. Then there is space for deletions, votes and
 * snapshots, without which the disk could never be freed. The file is written again once there is enough space. Thread-safe.
 */
final class DiskReserve {
  private static final Logger LOG = LoggerFactory.getLogger(DiskReserve.class);
  private static final String FILE = "reserve";
  private static final int MAX_PART_OF_DISK = 10;
  private static final int MIB = 1 << 20;

  private final Path file;
  private final long reserveBytes;
  private final LongSupplier freeBytes;

  /** With less free space than this, the disk counts as full. Snapshots leave this much space for the log. */
  private final long minFreeBytes;
  /** A full disk needs this much more to have room again. Otherwise the alarm would follow each file that RocksDB writes and deletes. */
  private final long marginBytes;

  /** The size that the latest snapshot had reached when it ran out of space; 0 if it was saved. */
  private long refusedSnapshotBytes;

  private long lastFreeBytes;
  private boolean isFilling;
  private volatile boolean hasRoom = true;
  private volatile long roomBytes;
  private volatile long neededBytes;
  private volatile LongSupplier workingBytes = () -> 0;

  /**
   * Creates the reserve. {@link #look} writes and deletes its file.
   *
   * @param reserveBytes size of the file; 0: no file, and {@link #hasRoom} is always true
   * @param freeBytes returns the free space on the disk
   */
  DiskReserve(Path file, long reserveBytes, LongSupplier freeBytes) {
    this.file = file;
    this.reserveBytes = reserveBytes;
    this.minFreeBytes = reserveBytes / 4;
    this.marginBytes = reserveBytes / 2;
    this.freeBytes = freeBytes;
  }

  /** For a folder that is only read. */
  static DiskReserve none(Path folder) {
    return new DiskReserve(folder.resolve(FILE), 0, () -> 0);
  }

  /** Creates the reserve of a folder's disk. If that is full, the file is deleted immediately, because a database needs some space to open. */
  static DiskReserve open(Path folder, long wantedBytes) {
    File disk = folder.toFile();
    DiskReserve reserve = new DiskReserve(folder.resolve(FILE), Math.min(wantedBytes, disk.getTotalSpace() / MAX_PART_OF_DISK), disk::getUsableSpace);
    if (disk.getUsableSpace() < reserve.minFreeBytes) {
      reserve.giveUp();
    }
    return reserve;
  }

  /** For a folder that needs no reserve. */
  static void deleteIn(Path folder) {
    boolean _ = folder.resolve(FILE).toFile().delete();
  }

  Path folder() {
    return file.getParent();
  }

  /** Whether there is space for more data, as of the latest {@link #look}. */
  boolean hasRoom() {
    return hasRoom;
  }

  /** How much more data fits, as of the latest {@link #look}. */
  long roomBytes() {
    return roomBytes;
  }

  /** With less free space than this, the node has no room. Does not access the disk. */
  long neededBytes() {
    return neededBytes;
  }

  /** From now on, the node also has no room unless this much is free for its own work. Has no effect without a reserve. */
  void alsoKeepFree(LongSupplier bytes) {
    workingBytes = bytes;
  }

  /** Checks the free space. May write the whole file. */
  synchronized void look() {
    long free = freeBytes.getAsLong();
    isFilling = lastFreeBytes - free > MIB; // another program is filling the disk, and would use the reserve as well
    lastFreeBytes = free;
    neededBytes = reserveBytes + refusedSnapshotBytes + (reserveBytes == 0 ? 0 : workingBytes.getAsLong());
    long wantedBytes = hasRoom ? neededBytes : neededBytes + marginBytes;
    if (isHeld()) {
      setHasRoom(free >= wantedBytes);
      if (!hasRoom && !isFilling && (free < minFreeBytes || refusedSnapshotBytes > 0)) {
        giveUp();
      }
    } else {
      setHasRoom(free - reserveBytes >= wantedBytes && write());
    }
    roomBytes = hasRoom ? Math.max(0, free - neededBytes) : 0;
  }

  /**
   * Called before a snapshot writes more. It must leave some space for the log. Otherwise the next write to the log would fail and stop all
   * groups of the node.
   *
   * @throws IOException there is not enough space. In this case {@link #hasRoom} is false until a snapshot is saved or space is freed
   */
  synchronized void requireRoomForSnapshot(long writtenBytes) throws IOException {
    if (freeBytes.getAsLong() < minFreeBytes) {
      refusedSnapshotBytes = Math.max(1, writtenBytes);
      setHasRoom(false);
      throw new IOException("Not enough space on the disk for a snapshot of more than %d MiB in %s".formatted(writtenBytes / MIB, file.getParent()));
    }
  }

  /** How much a snapshot or a compaction may write now. */
  long spareBytes() {
    return Math.max(0, freeBytes.getAsLong() - Math.max(MIB, minFreeBytes));
  }

  /** Makes room for work that frees space. */
  synchronized void release() {
    if (!hasRoom && !isFilling) {
      giveUp();
    }
  }

  synchronized void onSnapshotWritten() {
    refusedSnapshotBytes = 0;
  }

  private void giveUp() {
    if (file.toFile().delete()) {
      LOG.warn("The disk of {} is full. Deleted the reserve of {} MiB to make room for deletions and snapshots", file.getParent(),
          reserveBytes / MIB);
    }
  }

  private boolean isHeld() {
    return file.toFile().length() == reserveBytes; // 0 if there is no file
  }

  private boolean write() {
    byte[] block = new byte[MIB];
    new SplittableRandom().nextBytes(block); // random, because a compressing file system would reserve no space for zeros
    try (OutputStream out = Files.newOutputStream(file)) {
      for (long left = reserveBytes; left > 0; left -= block.length) {
        out.write(block, 0, (int) Math.min(left, block.length));
      }
      return true;
    } catch (IOException e) {
      LOG.warn("Cannot write the reserve {}: {}", file, e.toString());
      boolean _ = file.toFile().delete();
      return false;
    }
  }

  private void setHasRoom(boolean now) {
    if (now != hasRoom) {
      LOG.warn("The disk of {} has {} for more data: {} MiB are free", file.getParent(), now ? "room again" : "no room",
          freeBytes.getAsLong() / MIB);
    }
    hasRoom = now;
  }
}
