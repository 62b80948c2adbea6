package io.flotilla.raft.actor;

import io.flotilla.persistence.ContentWithFiles;
import io.flotilla.persistence.RecordDatabases;
import io.flotilla.persistence.StoredContent;
import io.flotilla.raft.actor.SnapshotBundle.BundleListing;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;

/** Takes a {@link SnapshotBundle} apart as its chunks arrive, so that each byte is written once. */
final class BundleSpool implements SnapshotSpool {
  private final SnapshotSpool contents;
  private final Optional<RecordDatabases> databases;
  /** Empty unless a snapshot with files is arriving. */
  private Optional<Arrival> arrival = Optional.empty();

  BundleSpool(SnapshotSpool contents, Optional<RecordDatabases> databases) {
    this.contents = contents;
    this.databases = databases;
  }

  @Override
  public long write(long offset, byte[] data) throws IOException {
    if (offset == 0) {
      begin(data);
    }
    return arrival.isPresent() ? arrival.get().write(offset, data) : contents.write(offset, data);
  }

  private void begin(byte[] firstChunk) throws IOException {
    discardFiles();
    Optional<Integer> listingBytes = SnapshotBundle.listingBytes(firstChunk);
    if (listingBytes.isPresent()) {
      RecordDatabases place = databases.orElseThrow(() -> new IOException("this replica has no place for the files of a snapshot"));
      arrival = Optional.of(new Arrival(SnapshotBundle.LISTING_OFFSET + (long) listingBytes.get(), place.receive()));
    }
  }

  /** Call this once, after the last chunk. It reads all files, to verify them. */
  @Override
  public StoredContent content() throws IOException {
    return arrival.isPresent() ? arrival.get().finish() : contents.content();
  }

  @Override
  public void clear() throws IOException {
    discardFiles();
    contents.clear();
  }

  void discardFiles() {
    arrival.ifPresent(unfinished -> unfinished.files.discard());
    arrival = Optional.empty();
  }

  private final class Arrival {
    private final long headerBytes;
    private final RecordDatabases.Incoming files;
    private final ByteArrayOutputStream header = new ByteArrayOutputStream();
    /** The files that are not complete, each with the offset at which it ends. */
    private final Deque<Map.Entry<String, Long>> fileEnds = new ArrayDeque<>();
    private long contentEnd = Long.MAX_VALUE;
    private long sizeBytes;

    Arrival(long headerBytes, RecordDatabases.Incoming files) {
      this.headerBytes = headerBytes;
      this.files = files;
    }

    long write(long offset, byte[] data) throws IOException {
      long end = offset + data.length;
      if (offset != sizeBytes || end > endOfPiece()) {
        throw new IOException("the chunk from %d to %d does not continue the leader's snapshot at %d".formatted(offset, end, sizeBytes));
      }
      if (offset < headerBytes) {
        addToHeader(data);
      } else if (offset < contentEnd) {
        long _ = contents.write(offset - headerBytes, data);
      } else if (data.length > 0) {
        files.append(fileEnds.getFirst().getKey(), data);
      }
      sizeBytes = end;
      while (!fileEnds.isEmpty() && fileEnds.getFirst().getValue() == end) {
        files.append(fileEnds.removeFirst().getKey(), new byte[0]); // An empty file has no chunk.
      }
      return end;
    }

    private long endOfPiece() {
      if (sizeBytes < contentEnd) {
        return sizeBytes < headerBytes ? headerBytes : contentEnd;
      }
      return fileEnds.isEmpty() ? sizeBytes : fileEnds.getFirst().getValue();
    }

    private void addToHeader(byte[] data) throws IOException {
      header.writeBytes(data);
      if (header.size() < headerBytes) {
        return;
      }
      BundleListing listing =
          BundleListing.CODEC.decode(Arrays.copyOfRange(header.toByteArray(), SnapshotBundle.LISTING_OFFSET, header.size()));
      contentEnd = headerBytes + listing.contentBytes();
      long end = contentEnd;
      for (Map.Entry<String, Long> file : listing.files().entrySet()) {
        end += file.getValue();
        fileEnds.add(Map.entry(file.getKey(), end));
      }
      long _ = contents.write(0, new byte[0]);
    }

    StoredContent finish() throws IOException {
      if (sizeBytes < contentEnd || !fileEnds.isEmpty()) {
        throw new IOException("the leader's snapshot ends early, after %d bytes".formatted(sizeBytes));
      }
      return new ContentWithFiles(contents.content(), files.finish());
    }
  }
}
