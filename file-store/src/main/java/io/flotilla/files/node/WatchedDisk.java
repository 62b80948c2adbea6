package io.flotilla.files.node;

import io.flotilla.files.platform.ChunkDisk;
import io.flotilla.raft.Health;
import io.flotilla.raft.actor.Watchdog;
import io.flotilla.raft.actor.WatchedPart;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Shows the calls of a disk to the node's watchdog. It refuses no call: repairs and scrubbing wait for a stalled disk,
 * because they would take an error for damage. Thread-safe.
 */
final class WatchedDisk implements ChunkDisk {
  private interface Call<T> {
    T run() throws IOException;
  }

  private interface Action {
    void run() throws IOException;
  }

  private final ChunkDisk disk;
  private final WatchedPart part;

  WatchedDisk(ChunkDisk disk, Watchdog watchdog) {
    this.disk = disk;
    this.part = watchdog.watch(WatchedPart.Kind.FILES, "the file store's disk");
    part.probeWith(this::probe);
  }

  boolean isStalled() {
    return part.health() == Health.STALLED;
  }

  @Override
  public NewFile create(long chunk) throws IOException {
    return new WatchedFile(call(() -> disk.create(chunk)));
  }

  @Override
  public Replacement replace(long chunk) throws IOException {
    return new WatchedReplacement(call(() -> disk.replace(chunk)));
  }

  @Override
  public int read(long chunk, int position, byte[] into, int offset, int length) throws IOException {
    return call(() -> disk.read(chunk, position, into, offset, length));
  }

  @Override
  public int read(long chunk, int position, ByteBuffer[] into) throws IOException {
    return call(() -> disk.read(chunk, position, into));
  }

  @Override
  public long length(long chunk) throws IOException {
    return call(() -> disk.length(chunk));
  }

  /** Is not watched, because even a healthy disk takes long to list many files. */
  @Override
  public NavigableSet<Long> list() throws IOException {
    return disk.list();
  }

  @Override
  public void delete(long chunk) throws IOException {
    run(() -> disk.delete(chunk));
  }

  @Override
  public Optional<String> readNote(String name) throws IOException {
    return call(() -> disk.readNote(name));
  }

  @Override
  public void writeNote(String name, String text) throws IOException {
    run(() -> disk.writeNote(name, text));
  }

  @Override
  public long capacityBytes() throws IOException {
    return call(disk::capacityBytes);
  }

  @Override
  public long freeBytes() throws IOException {
    return call(disk::freeBytes);
  }

  @Override
  public CompletionStage<?> probe() {
    return disk.probe();
  }

  @Override
  public void close() {
    part.close();
    disk.close();
  }

  private <T> T call(Call<T> call) throws IOException {
    try (var _ = part.begin()) {
      return call.run();
    }
  }

  private void run(Action action) throws IOException {
    try (var _ = part.begin()) {
      action.run();
    }
  }

  private class WatchedFile implements NewFile {
    private final NewFile file;

    WatchedFile(NewFile file) {
      this.file = file;
    }

    @Override
    public void write(int position, byte[] bytes, int length) throws IOException {
      run(() -> file.write(position, bytes, length));
    }

    @Override
    public void sync() throws IOException {
      run(file::sync);
    }

    @Override
    public void close() throws IOException {
      run(file::close);
    }
  }

  private final class WatchedReplacement extends WatchedFile implements Replacement {
    private final Replacement replacement;

    WatchedReplacement(Replacement replacement) {
      super(replacement);
      this.replacement = replacement;
    }

    @Override
    public void publish() throws IOException {
      run(replacement::publish);
    }
  }
}
