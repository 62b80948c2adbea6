package io.flotilla.persistence.segment;

import static io.flotilla.persistence.segment.FakeJournal.numbers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.persistence.CorruptedDataException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Damages a folder whose process was killed. It has two sealed segments with the files 1 and 2, and an open one with the file 3. */
class FindingsTest {
  private static final int SEGMENT_BYTES = 4096;
  private static final int EVENT_BYTES = 600;
  private static final long EVENTS = 8;
  private static final long OPEN = 3;

  private final FakeJournal journal = new FakeJournal(new SegmentSettings(SEGMENT_BYTES, true));
  private final FakeFiles files = journal.files;
  private byte[] markBeforeLastWrite;
  private Optional<SegmentList> firstList;

  @BeforeEach
  void write() {
    journal.write("a", 1, 1, EVENT_BYTES);
    firstList = journal.lower.list;
    journal.write("b", 1, 1, EVENT_BYTES);
    for (long number = 2; number <= EVENTS; number++) {
      journal.write("a", number, number, EVENT_BYTES);
      markBeforeLastWrite = files.mark;
      journal.write("b", number, number, EVENT_BYTES);
    }
    assertThat(files.numbers()).containsExactly(1L, 2L, OPEN);
  }

  /** Returns the number of the file that a refusal must name. */
  private long cause(Finding finding) {
    return switch (finding) {
      case MISSING_FILE -> change(2, () -> files.files.remove(2L));
      case UNREADABLE_FILE -> change(2, () -> files.broken.add(2L));
      case SHORT_FILE -> change(1, () -> shorten(1, 100));
      case BAD_FRAME_IN_SEALED_SEGMENT -> change(2, () -> files.files.get(2L).cached = files.files.get(1L).cached);
      case BAD_FRAME_BEFORE_MARK -> change(OPEN, () -> flip(OPEN, SyncMark.decode(files.mark).orElseThrow().syncedBytes() - 1));
      case BAD_FRAME_BEFORE_LATER_SYNC -> change(OPEN, () -> {
        files.mark = new byte[0];
        flip(OPEN, 50);
      });
      case MISSING_PREDECESSOR -> change(2, () -> {
        SegmentList list = journal.lower.list.orElseThrow();
        journal.lower.save(new SegmentList(list.begunCount(), list.segments().subList(1, 3)));
      });
      case MARK_OF_UNLISTED_SEGMENT -> change(OPEN, () -> journal.lower.list = firstList);
      case SEGMENT_WITHOUT_DATABASE -> change(1, () -> journal.lower.list = Optional.empty());
      case BYTES_AFTER_LAST_FRAME -> change(OPEN, () -> flip(OPEN, SEGMENT_BYTES - 1));
      case BAD_MARK -> change(0, () -> files.mark[3] ^= 1);
      case FRAME_BELOW_FLOOR -> change(1, () -> journal.lower.take(List.of(new EventWrite("a", List.of(FakeJournal.event("a", 1, EVENT_BYTES))))));
      case FRAMES_AFTER_MARK -> change(OPEN, () -> files.mark = markBeforeLastWrite);
      case UNLISTED_FILE -> change(9, () -> files.files.put(9L, new FakeFiles.File()));
    };
  }

  private static long change(long fileNumber, Runnable change) {
    change.run();
    return fileNumber;
  }

  @ParameterizedTest
  @EnumSource
  void eachFindingGetsItsVerdict(Finding finding) {
    long fileNumber = cause(finding);
    long writtenBytes = files.writtenBytes;
    List<Long> names = files.numbers();

    assertThat(journal.scan().findings).contains(finding);

    if (finding.verdict == Finding.Verdict.REFUSE) {
      assertThatThrownBy(journal::start).isInstanceOf(CorruptedDataException.class).hasMessageContaining(files.placeOf(fileNumber));
      assertThat(files.writtenBytes).isEqualTo(writtenBytes);
      assertThat(files.numbers()).isEqualTo(names);
    } else {
      journal.start();
      assertThat(List.of(journal.replay("a"), journal.replay("b"))).containsOnly(numbers(1, EVENTS));
      assertThat(files.numbers()).containsExactly(1L, 2L, OPEN);
      assertThat(finding.verdict != Finding.Verdict.WRITE_AGAIN || files.writtenBytes > writtenBytes).isTrue();
    }
  }

  @Test
  void eachChangedByteIsNamedOrHarmlessAndCostsTheSalvageOneHistory() {
    int harmless = 0;
    for (long fileNumber : files.numbers()) {
      for (int position = 0; position < SEGMENT_BYTES; position++) {
        flip(fileNumber, position);
        SegmentScan scan = journal.scan();
        List<List<Long>> salvaged = salvage(scan);
        if (scan.damage().isEmpty()) {
          harmless++;
          assertThat(salvaged).containsOnly(numbers(1, EVENTS));
        } else {
          assertThat(scan.damage().get()).contains(files.placeOf(fileNumber));
          assertThat(salvaged).containsOnlyOnce(numbers(1, EVENTS));
        }
        flip(fileNumber, position);
      }
    }
    assertThat(harmless).isEqualTo(3 * SEGMENT_BYTES - 2 * EVENTS * Frame.lengthOf(new EventWrite("a", List.of(FakeJournal.event("a", 1, EVENT_BYTES)))));
  }

  @Test
  void eachShorterOrMissingFileIsNamedOrHarmless() {
    for (long fileNumber : files.numbers()) {
      for (int length = SEGMENT_BYTES - 1; length >= -1; length--) {
        FakeFiles.File file = files.files.get(fileNumber);
        byte[] whole = file.cached;
        if (length < 0) {
          files.files.remove(fileNumber);
        } else {
          shorten(fileNumber, length);
        }
        SegmentScan scan = journal.scan();
        assertThat(salvage(scan).stream().allMatch(numbers(1, EVENTS)::equals)).isEqualTo(scan.damage().isEmpty());
        scan.damage().ifPresent(damage -> assertThat(damage).contains(files.placeOf(fileNumber)));
        file.cached = whole;
        files.files.put(fileNumber, file);
      }
    }
  }

  @Test
  void theSalvageFindsTheSaltOfAReusedFileWhoseFirstFrameIsDamaged() {
    journal.lower.list = Optional.of(new SegmentList(1, List.of(new SegmentList.Entry(1, 0, Optional.empty()))));
    flip(1, EVENT_BYTES / 2);

    assertThat(journal.replay("b", SegmentScan.ofAllFiles(files, journal.lower).read("b", 1, Long.MAX_VALUE))).isEqualTo(numbers(1, EVENTS));
  }

  @Test
  void theSalvageReadsTheEventsAfterASnapshotThatCoversTheDamage() {
    files.files.remove(1L);

    assertThat(journal.replay("a", journal.scan().read("a", 1, Long.MAX_VALUE))).isEmpty();
    assertThat(journal.replay("a", journal.scan().read("a", 5, Long.MAX_VALUE))).isEqualTo(numbers(5, EVENTS));
  }

  @Test
  void damageAfterTheStartFailsTheReplay() {
    flip(2, 700);
    assertThatThrownBy(() -> journal.replay("a")).isInstanceOf(CorruptedDataException.class).hasMessageContaining(files.placeOf(2));
    files.files.remove(1L);
    assertThatThrownBy(() -> journal.replay("a")).isInstanceOf(CorruptedDataException.class).hasMessageContaining(files.placeOf(1));
  }

  @Test
  void theEmptyFileOfAnInterruptedFirstWriteIsDeleted() throws IOException {
    FakeJournal interrupted = new FakeJournal();
    interrupted.files.create(1);

    interrupted.start();
    interrupted.write("a", 1, 1, 1);

    assertThat(interrupted.replay("a")).containsExactly(1L);
  }

  /** After a failed sync, the kernel may drop a page at any time. The next read then gets the older bytes of the disk. */
  @Test
  void theTailIsWrittenAgainAsTheScanHasSeenIt() {
    files.mark = markBeforeLastWrite;
    SegmentScan scan = journal.scan();
    flip(OPEN, SyncMark.decode(files.mark).orElseThrow().syncedBytes() + 100);

    SegmentLog _ = SegmentLog.recover(scan, journal.lower, new SegmentSettings(SEGMENT_BYTES, true), new Random(1));

    journal.start();
    assertThat(journal.replay("b")).isEqualTo(numbers(1, EVENTS));
  }

  @Test
  void randomBytesAreNoFrameEvenAfterTheRightTag() {
    Random random = new Random(1);
    for (int round = 0; round < 20_000; round++) {
      byte[] bytes = new byte[12 + random.nextInt(100)];
      random.nextBytes(bytes);
      ByteBuffer window = ByteBuffer.wrap(bytes).putLong(0, 7).putInt(Long.BYTES, random.nextInt(-10, 120));
      assertThat(Frame.at(0, window, 0, 7)).isEmpty();
    }
  }

  /** Each history is a beginning of the true one. */
  private List<List<Long>> salvage(SegmentScan scan) {
    List<List<Long>> histories = List.of("a", "b").stream().map(id -> journal.replay(id, scan.read(id, 1, Long.MAX_VALUE))).toList();
    histories.forEach(history -> assertThat(history).isEqualTo(numbers(1, history.size())));
    return histories;
  }

  private void flip(long fileNumber, int position) {
    files.files.get(fileNumber).cached[position] ^= 0x10;
  }

  private void shorten(long fileNumber, int length) {
    FakeFiles.File file = files.files.get(fileNumber);
    file.cached = Arrays.copyOf(file.cached, length);
  }
}
