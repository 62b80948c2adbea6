package io.flotilla.mapreduce.io;

import io.flotilla.mapreduce.api.OutputFormat;
import io.flotilla.mapreduce.job.AttemptId;
import io.flotilla.mapreduce.job.DiskFloor;
import io.flotilla.os.DurableFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** One part of a file output. It is written to the job's temporary folder, synced, and then renamed. */
final class FilePart<K, V> extends LinePart<K, V> {
  /** One sync of a whole part would delay the syncs of the store. */
  private static final int SYNC_BYTES = 4 << 20;

  private final DiskFloor floor;
  private final Path temporary;
  private final Path part;
  private final FileChannel channel;
  private long unsyncedBytes;

  FilePart(OutputFormat<K, V> format, OutputFolder folder, AttemptId attempt, DiskFloor floor) throws IOException {
    super(format);
    this.floor = floor;
    this.part = folder.part(attempt.task());
    this.temporary = folder.temporaryPart(attempt);
    this.channel = FileChannel.open(temporary, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE);
  }

  @Override
  public void commit() throws IOException {
    flush();
    channel.force(true);
    channel.close();
    if (!Files.exists(part)) {
      DurableFiles.rename(temporary, part);
    }
  }

  @Override
  public void close() throws IOException {
    channel.close();
    Files.deleteIfExists(temporary);
  }

  @Override
  void store(byte[] block, int length) throws IOException {
    floor.throwUnlessRoom(temporary, length);
    ByteBuffer bytes = ByteBuffer.wrap(block, 0, length);
    while (bytes.hasRemaining()) {
      channel.write(bytes);
    }
    unsyncedBytes += length;
    if (unsyncedBytes >= SYNC_BYTES) {
      channel.force(false);
      unsyncedBytes = 0;
    }
  }
}
