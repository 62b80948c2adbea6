package io.flotilla.simulation.scenario.files;

import io.flotilla.files.namespace.Piece;
import io.flotilla.files.platform.ChunkDisk;
import io.flotilla.simulation.world.Node;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongConsumer;
import java.util.random.RandomGenerator;

/** A node's folder of chunks. It survives the node's crashes. As in POSIX, an open file is not affected if it loses its name. */
final class SimulatedDisk implements ChunkDisk {
  static final long RESERVE_BYTES = 1 << 20;
  private static final long USUAL_CAPACITY_BYTES = 1L << 30;

  enum State {
    HEALTHY,
    /** Less than the reserve is free. */
    NEARLY_FULL,
    FULL,
    /** Reads, writes and syncs fail, but no data is lost. */
    FAILING
  }

  private final Node node;
  private final RandomGenerator random;
  private final LongConsumer onChange;
  private final NavigableMap<Long, SimulatedFile> files = new TreeMap<>();
  private final Map<String, String> notes = new HashMap<>();
  private final Set<Long> harmed = new HashSet<>();
  private State state = State.HEALTHY;
  private boolean failsReads;
  private CompletableFuture<Void> thawed = CompletableFuture.completedFuture(null);
  private long capacityBytes = USUAL_CAPACITY_BYTES;

  /** {@code onChange} gets each chunk whose file the node replaces or deletes. */
  SimulatedDisk(Node node, LongConsumer onChange) {
    this.node = node;
    this.random = node.world().newRandom();
    this.onChange = onChange;
  }

  // Faults and laws

  void become(State next) {
    if (state != next) {
      node.world().event("the disk for the chunks of %s is %s", node, next);
      state = next;
    }
  }

  /** From now on, all calls for chunks and for the free space hang until {@link #thaw}. */
  void freeze() {
    node.world().event("the disk for the chunks of %s hangs", node);
    thawed = new CompletableFuture<>();
  }

  void thaw() {
    node.world().event("the disk for the chunks of %s works again", node);
    thawed.complete(null);
  }

  /** From its next start, the node is wanted for all chunks. */
  void becomeHuge() {
    capacityBytes = Long.MAX_VALUE;
  }

  void losePower() {
    files.values().forEach(file -> file.losePower(random));
  }

  /** The node must be down. */
  void wipe() {
    node.world().event("the chunks of %s are lost", node);
    harmed.addAll(files.keySet());
    files.clear();
    notes.clear();
  }

  void failReads(boolean fails) {
    failsReads = fails;
  }

  void rot(Piece piece) {
    fileOf(piece.chunk()).ifPresent(file -> {
      node.world().event("%s rots on %s", piece, node);
      file.flipBit(piece.offset() + random.nextInt(piece.storedBytes()));
      harmed.add(piece.chunk());
    });
  }

  /** Whether the chunk's file has rotted or was wiped, and has not been rebuilt since. */
  boolean hasHarmed(long chunk) {
    return harmed.contains(chunk);
  }

  boolean hasDurably(Piece piece) {
    return fileOf(piece.chunk()).filter(file -> file.hasDurably(piece)).isPresent();
  }

  Optional<SimulatedFile> fileOf(long chunk) {
    return Optional.ofNullable(files.get(chunk));
  }

  // The node's calls

  @Override
  public NewFile create(long chunk) throws IOException {
    OpenFile file = new OpenFile(chunk);
    checkWritable();
    if (files.putIfAbsent(chunk, file.content) != null) {
      throw new FileAlreadyExistsException("chunk " + chunk);
    }
    takeTime();
    return file;
  }

  @Override
  public Replacement replace(long chunk) {
    return new OpenFile(chunk);
  }

  @Override
  public int read(long chunk, int position, byte[] into, int offset, int length) throws IOException {
    if (failsReads) {
      throw new IOException("Permission denied");
    }
    return readable(chunk).read(position, into, offset, length);
  }

  @Override
  public int read(long chunk, int position, ByteBuffer[] into) throws IOException {
    byte[] all = new byte[Arrays.stream(into).mapToInt(ByteBuffer::remaining).sum()];
    int count = read(chunk, position, all, 0, all.length);
    int done = 0;
    for (ByteBuffer buffer : into) {
      int part = Math.min(buffer.remaining(), count - done);
      buffer.put(all, done, part);
      done += part;
    }
    return count;
  }

  @Override
  public long length(long chunk) throws IOException {
    return readable(chunk).length();
  }

  @Override
  public NavigableSet<Long> list() {
    return new TreeSet<>(files.keySet());
  }

  @Override
  public void delete(long chunk) {
    takeTime();
    node.world().line("%s deletes chunk %d", node, chunk);
    files.remove(chunk);
    onChange.accept(chunk);
  }

  @Override
  public Optional<String> readNote(String name) {
    return Optional.ofNullable(notes.get(name));
  }

  @Override
  public void writeNote(String name, String text) {
    notes.put(name, text);
  }

  @Override
  public long capacityBytes() {
    return capacityBytes;
  }

  @Override
  public long freeBytes() {
    awaitThaw();
    return switch (state) {
      case HEALTHY, FAILING -> capacityBytes;
      case NEARLY_FULL -> RESERVE_BYTES - 1;
      case FULL -> 0;
    };
  }

  @Override
  public CompletionStage<?> probe() {
    return thawed;
  }

  @Override
  public void close() {}

  private void awaitThaw() {
    while (!thawed.isDone()) {
      var _ = new SimulatedThreads(node).await(thawed, Duration.ofMinutes(1));
    }
  }

  private SimulatedFile readable(long chunk) throws IOException {
    awaitThaw();
    if (state == State.FAILING) {
      throw new IOException("Input/output error");
    }
    return fileOf(chunk).orElseThrow(() -> new NoSuchFileException("chunk " + chunk));
  }

  private void checkWritable() throws IOException {
    awaitThaw();
    if (state == State.FULL || state == State.FAILING) {
      throw new IOException("the disk is " + state);
    }
  }

  /** One call in four may take much longer than a command of the namespace. */
  private void takeTime() {
    new SimulatedThreads(node).sleep(Duration.ofNanos(random.nextLong(1, random.nextInt(4) == 0 ? 30_000_000 : 2_000_000)));
    awaitThaw();
  }

  private final class OpenFile implements Replacement {
    private final long chunk;
    private final SimulatedFile content = new SimulatedFile();
    private boolean isClosed;

    OpenFile(long chunk) {
      this.chunk = chunk;
    }

    @Override
    public void write(int position, byte[] bytes, int length) throws IOException {
      checkOpen();
      checkWritable();
      content.write(position, bytes, length);
    }

    @Override
    public void sync() throws IOException {
      checkOpen();
      takeTime();
      checkWritable();
      node.world().line("%s has synced chunk %d up to %d", node, chunk, content.length());
      content.sync();
    }

    @Override
    public void publish() throws IOException {
      checkOpen();
      node.world().line("%s has rebuilt chunk %d", node, chunk);
      files.put(chunk, content);
      harmed.remove(chunk);
      onChange.accept(chunk);
      takeTime();
    }

    private void checkOpen() throws ClosedChannelException {
      if (isClosed) {
        throw new ClosedChannelException();
      }
    }

    @Override
    public void close() {
      isClosed = true;
    }
  }
}
