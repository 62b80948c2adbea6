package io.flotilla.etcd.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.etcd.store.Saved;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Seeded stores pass through a snapshot unchanged. A damaged file is read exactly, or is refused with its place. */
@Timeout(120)
class SnapshotFileTest {
  private static final int HASH_BYTES = 32;
  private static final int PAGE = BoltWriter.PAGE_BYTES;
  private static final long REVISION = 5_000;

  @TempDir
  private Path folder;
  private final Random random = new Random(1);

  private List<Saved> store(int keys, int maxValueBytes) {
    List<Saved> items = new ArrayList<>(List.of(new Saved.SavedLease(7, 60, 60_000), new Saved.SavedLease(-7, 5, 5_000)));
    for (int number = 0; number < keys; number++) {
      byte[] value = new byte[random.nextInt(maxValueBytes)];
      random.nextBytes(value);
      long modified = 2 + random.nextLong(REVISION - 2);
      items.add(new Saved.SavedEntry(ByteBuffer.allocate(4).putInt(number).array(), value, 1 + random.nextLong(modified), modified,
          1 + random.nextInt(9), random.nextInt(3) == 0 ? 7 : 0));
    }
    return items;
  }

  private byte[] write(List<Saved> items) throws IOException {
    try (SnapshotWriter writer = new SnapshotWriter(new SortedSpool(folder, 100_000), REVISION)) {
      for (Saved item : items) {
        writer.add(item);
      }
      writer.end();
      ByteArrayOutputStream file = new ByteArrayOutputStream();
      SnapshotWriter.Piece piece;
      do {
        piece = writer.nextPiece();
        file.writeBytes(piece.bytes());
      } while (!piece.isLast());
      return file.toByteArray();
    }
  }

  private List<String> read(byte[] file) throws IOException {
    try (SnapshotReader reader = SnapshotReader.open(MemorySegment.ofArray(file), folder, _ -> { })) {
      List<Saved> items = new ArrayList<>();
      for (Optional<Saved> next = reader.next(); next.isPresent(); next = reader.next()) {
        items.add(next.get());
      }
      assertThat(reader.keys()).isEqualTo(items.stream().filter(Saved.SavedEntry.class::isInstance).count());
      return describe(items, reader.revision());
    }
  }

  private static List<String> describe(List<Saved> items, long revision) {
    return Stream.concat(Stream.of("revision " + revision), items.stream().map(item -> item instanceof Saved.SavedEntry entry
        ? Arrays.toString(entry.key()) + List.of(Arrays.hashCode(entry.value()), entry.createRevision(), entry.modRevision(), entry.version(), entry.lease())
        : item.toString())).toList();
  }

  /** With values of up to 70,000 bytes, the sizes lie around the points at which a branch is split. */
  @ParameterizedTest
  @CsvSource({"0, 1", "1, 1", "5000, 50", "130, 70000", "160, 70000", "330, 70000"})
  void aStoreSurvivesWithAndWithoutTheHash(int keys, int maxValueBytes) throws IOException {
    List<Saved> items = store(keys, maxValueBytes);
    byte[] file = write(items);

    assertThat(read(file)).isEqualTo(describe(items, REVISION));
    assertThat(read(Arrays.copyOf(file, file.length - HASH_BYTES))).isEqualTo(describe(items, REVISION));
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void noBranchHasASingleChild() {
    for (int leaves : List.of(2, 120, 121, 122, 123, 241, 242)) {
      List<Integer> children = new ArrayList<>();
      BoltWriter writer = new BoltWriter(page -> {
        if (page[8] == Bolt.BRANCH) {
          children.add((int) page[10]);
        }
      });
      IntStream.range(0, leaves).forEach(number -> writer.add(ByteBuffer.allocate(4).putInt(number).array(), new byte[20_000]));
      writer.endBucket(new byte[] {'a'});

      assertThat(children).allMatch(count -> count >= 2);
      assertThat(children.stream().mapToInt(count -> count).sum()).isEqualTo(leaves + children.size() - 1);
    }
  }

  @Test
  void aKeyWhoseLeaseHasEndedGetsAShortOne() throws IOException {
    Saved key = new Saved.SavedEntry(new byte[] {'a'}, new byte[0], 2, 2, 1, 9);

    assertThat(read(write(List.of(key)))).isEqualTo(describe(List.of(new Saved.SavedLease(9, 1, 1_000), key), REVISION));
  }

  @Test
  void aFlippedBitIsRefusedIfTheFileHasAHash() throws IOException {
    byte[] file = write(store(300, 600));
    for (int round = 0; round < 300; round++) {
      byte[] damaged = flipped(file, random.nextInt(round % 2 == 0 ? file.length : 2 * PAGE));

      assertThatThrownBy(() -> read(damaged)).isInstanceOf(BadSnapshotException.class).hasMessageStartingWith("at byte ");
    }
  }

  @Test
  void aCutFileIsRefusedUnlessOnlyItsHashIsMissing() throws IOException {
    byte[] file = write(store(300, 600));
    for (int round = 0; round < 300; round++) {
      int length = random.nextInt(file.length - HASH_BYTES);
      byte[] cut = Arrays.copyOf(file, round % 3 == 0 ? length : length / 512 * 512 + (round % 3 - 1) * HASH_BYTES);

      assertThatThrownBy(() -> read(cut)).isInstanceOf(BadSnapshotException.class).hasMessageStartingWith("at byte ");
    }
  }

  /** Without a hash, only the structure can show damage. So this flips the headers and elements of the pages. */
  @Test
  void aDamagedStructureIsReadExactlyOrRefused() throws IOException {
    List<Saved> items = store(300, 600);
    byte[] file = withoutHash(write(items));
    List<Integer> pages = pageOffsets(file);
    for (int round = 0; round < 1_500; round++) {
      int page = pages.get(random.nextInt(pages.size()));
      int structureBytes = page < 2 * PAGE ? Bolt.Meta.BYTES : Bolt.HEADER_BYTES + Bolt.ELEMENT_BYTES * view(file).getShort(page + 10);

      expectExactOrRefused(flipped(file, page + random.nextInt(structureBytes)), items);
    }
  }

  /** Each child of each branch is replaced by each page, including the branch itself. */
  @Test
  void aRewiredTreeIsRefused() throws IOException {
    List<Saved> items = store(300, 600);
    byte[] file = withoutHash(write(items));
    List<Integer> branches = pageOffsets(file).stream().filter(page -> file[page + 8] == Bolt.BRANCH).toList();
    assertThat(branches).isNotEmpty();
    for (int branch : branches) {
      for (int child = 0; child < file[branch + 10]; child++) {
        int reference = branch + Bolt.HEADER_BYTES + child * Bolt.ELEMENT_BYTES + 8;
        for (long target = -1; target <= file.length / PAGE; target++) {
          byte[] rewired = view(file.clone()).putLong(reference, target).array();
          if (!Arrays.equals(rewired, file)) {
            assertThatThrownBy(() -> read(rewired)).isInstanceOf(BadSnapshotException.class);
          }
        }
      }
    }
  }

  @Test
  void anyBytesGiveItemsOrARefusal() throws IOException {
    byte[] file = withoutHash(write(store(200, 8)));
    int refusals = 0;
    for (int round = 0; round < 1_000; round++) {
      byte[] damaged = file.clone();
      IntStream.range(0, 1 + random.nextInt(6)).forEach(_ -> damaged[random.nextInt(file.length)] = (byte) random.nextInt());
      try {
        assertThat(read(damaged)).isNotEmpty();
      } catch (BadSnapshotException _) {
        refusals++;
      }
    }
    assertThat(refusals).isPositive();
  }

  private void expectExactOrRefused(byte[] file, List<Saved> items) throws IOException {
    try {
      assertThat(read(file)).isEqualTo(describe(items, REVISION));
    } catch (BadSnapshotException refused) {
      assertThat(refused).hasMessageStartingWith("at byte ");
    }
  }

  private byte[] flipped(byte[] file, int offset) {
    byte[] damaged = file.clone();
    damaged[offset] = (byte) (damaged[offset] ^ (1 << random.nextInt(Byte.SIZE)));
    return damaged;
  }

  private static byte[] withoutHash(byte[] file) {
    return Arrays.copyOf(file, file.length - HASH_BYTES);
  }

  private static ByteBuffer view(byte[] file) {
    return ByteBuffer.wrap(file).order(ByteOrder.LITTLE_ENDIAN);
  }

  private static List<Integer> pageOffsets(byte[] file) {
    return Stream.iterate(0, page -> page < file.length, page -> page + PAGE * (1 + view(file).getInt(page + 12))).toList();
  }
}
