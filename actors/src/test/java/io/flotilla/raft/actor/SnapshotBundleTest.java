package io.flotilla.raft.actor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.persistence.ContentWithFiles;
import io.flotilla.persistence.RecordDatabase;
import io.flotilla.persistence.RecordDatabases;
import io.flotilla.persistence.SnapshotFiles;
import io.flotilla.persistence.StoredContent;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotBundleTest {
  @TempDir Path folder;
  private final Random random = new Random(1);
  private final List<MemoryFiles> received = new ArrayList<>();
  private BundleSpool spool;

  private static final class MemoryFiles implements SnapshotFiles, RecordDatabases.Incoming {
    private final SortedMap<String, ByteArrayOutputStream> files = new TreeMap<>();
    private boolean isDiscarded;

    @Override
    public void append(String name, byte[] bytes) {
      files.computeIfAbsent(name, _ -> new ByteArrayOutputStream()).writeBytes(bytes);
    }

    @Override
    public SnapshotFiles finish() {
      return this;
    }

    @Override
    public void discard() {
      isDiscarded = true;
    }

    @Override
    public SortedMap<String, Long> sizes() {
      SortedMap<String, Long> sizes = new TreeMap<>();
      files.forEach((name, bytes) -> sizes.put(name, (long) bytes.size()));
      return sizes;
    }

    @Override
    public byte[] read(String name, long offset, int length) {
      return Arrays.copyOfRange(files.get(name).toByteArray(), (int) offset, (int) offset + length);
    }

    @Override
    public RecordDatabase open() {
      throw new UnsupportedOperationException();
    }
  }

  @BeforeEach
  void createSpool() {
    spool = new BundleSpool(new FileSnapshotSpool(folder.resolve("spool")), Optional.of(new RecordDatabases() {
      @Override
      public RecordDatabase create() {
        throw new UnsupportedOperationException();
      }

      @Override
      public Incoming receive() {
        received.add(new MemoryFiles());
        return received.getLast();
      }
    }));
  }

  /** Each transfer follows one that was broken off. */
  @Test
  void anySnapshotArrivesWholeInChunksOfAnySize() throws IOException {
    for (int i = 0; i < 200; i++) {
      write(chunksOf(randomSnapshot(true)).stream().limit(random.nextInt(4)).toList());
      StoredContent sent = randomSnapshot(random.nextBoolean());
      write(chunksOf(sent));
      assertThat(textOf(spool.content())).isEqualTo(textOf(sent));
    }
    spool.clear();
    assertThat(received).allMatch(files -> files.isDiscarded);
  }

  @Test
  void aDamagedHeaderIsRefusedOrStillDescribesAllBytes() throws IOException {
    for (int i = 0; i < 500; i++) {
      StoredContent sent = randomSnapshot(true);
      List<byte[]> chunks = chunksOf(sent);
      byte[] first = chunks.getFirst();
      first[random.nextInt(SnapshotBundle.LISTING_OFFSET - Integer.BYTES, first.length)] ^= (byte) (1 << random.nextInt(8));
      try {
        write(chunks);
        assertThat(sizeOf(spool.content())).isEqualTo(sizeOf(sent));
      } catch (IOException refused) {
        assertThat(refused).message().isNotBlank();
      }
    }
  }

  @Test
  void contentThatIsDamagedInTheSpoolIsRefused() throws IOException {
    for (byte[] damaged : List.of(new byte[] {1, 2, 7}, new byte[] {1, 2})) {
      write(List.of(new byte[] {1, 2}, new byte[] {3}));
      Path file = Files.write(folder.resolve("spool"), damaged);
      assertThatThrownBy(spool::content).isInstanceOf(IOException.class).hasMessageContaining(file.toString());
    }
  }

  @Test
  void aSnapshotThatEndsEarlyIsRefused() throws IOException {
    long _ = spool.write(0, chunksOf(new ContentWithFiles(contentOf(new byte[9]), new MemoryFiles())).getFirst());
    assertThatThrownBy(spool::content).hasMessageContaining("ends early");
  }

  private void write(List<byte[]> chunks) throws IOException {
    long offset = 0;
    for (byte[] chunk : chunks) {
      offset = spool.write(offset, chunk);
    }
  }

  private StoredContent randomSnapshot(boolean hasFiles) throws IOException {
    MemoryFiles files = new MemoryFiles();
    for (int i = random.nextInt(12); i > 0; i--) {
      files.append("file" + i, randomBytes());
    }
    return hasFiles ? new ContentWithFiles(contentOf(randomBytes()), files) : contentOf(randomBytes());
  }

  private StoredContent contentOf(byte[] bytes) throws IOException {
    FileSnapshotSpool file = new FileSnapshotSpool(folder.resolve("sent"));
    long _ = file.write(0, bytes);
    return file.content();
  }

  private byte[] randomBytes() {
    byte[] bytes = new byte[random.nextInt(4) == 0 ? 0 : random.nextInt(300)];
    random.nextBytes(bytes);
    return bytes;
  }

  private List<byte[]> chunksOf(StoredContent snapshot) throws IOException {
    List<byte[]> chunks = new ArrayList<>();
    long offset = 0;
    SnapshotBundle.Chunk chunk;
    do {
      chunk = new SnapshotBundle(snapshot).read(offset, SnapshotBundle.LISTING_OFFSET + random.nextInt(200)).orElseThrow();
      chunks.add(chunk.data());
      offset += chunk.data().length;
    } while (!chunk.done());
    assertThat(new SnapshotBundle(snapshot).read(offset + 1, 1)).isEmpty();
    return chunks;
  }

  private static long sizeOf(StoredContent snapshot) throws IOException {
    return snapshot.sizeBytes() + snapshot.files().orElseThrow().sizes().values().stream().mapToLong(Long::longValue).sum();
  }

  private static String textOf(StoredContent snapshot) throws IOException {
    StringBuilder text = new StringBuilder();
    try (InputStream in = snapshot.open(0)) {
      text.append(Arrays.toString(in.readAllBytes()));
    }
    snapshot.files().ifPresent(files ->
        ((MemoryFiles) files).files.forEach((name, bytes) -> text.append(name).append(Arrays.toString(bytes.toByteArray()))));
    return text.toString();
  }
}
