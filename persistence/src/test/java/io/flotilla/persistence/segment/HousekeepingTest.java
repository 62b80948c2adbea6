package io.flotilla.persistence.segment;

import static io.flotilla.persistence.segment.FakeJournal.SEGMENT_BYTES;
import static io.flotilla.persistence.segment.FakeJournal.numbers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.persistence.CompactionStep;
import io.flotilla.persistence.segment.SegmentLog.Aim;
import java.io.UncheckedIOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class HousekeepingTest {
  /** Four fit into a segment. */
  private static final int EVENT_BYTES = 4_000;

  private FakeJournal journal = new FakeJournal();

  @Test
  void aQuietGroupPinsNoSpaceAndABusyOneIsWrittenOnceToReusedFiles() {
    for (long round = 1; round <= 50; round++) {
      journal.write("quiet", round, round, 10);
      journal.write("busy", 20 * round - 19, 20 * round, EVENT_BYTES);
      journal.delete("busy", 20 * round - 20);
      journal.tidy();
    }

    assertThat(journal.files.numbers()).hasSizeLessThan(14).allMatch(number -> number < 14);
    assertThat(journal.lower.takenEvents).isEqualTo(journal.lower.eventsOf("quiet").size()).isGreaterThan(45);
    assertThat(journal.replay("quiet")).isEqualTo(numbers(1, 50));
    assertThat(journal.replay("busy")).isEqualTo(numbers(981, 1000));
  }

  @Test
  void liveEventsMoveOnceOverHalfOfTheBytesAreGarbage() {
    for (long number = 1; number <= 20; number++) {
      journal.write("kept", number, number, EVENT_BYTES);
      journal.write("deleted", 3 * number - 2, 3 * number, EVENT_BYTES);
    }
    journal.delete("deleted", 24);
    journal.tidy();
    assertThat(journal.lower.takenEvents).isZero();

    journal.delete("deleted", 60);
    assertThat(journal.tidy(Aim.SPACE, EVENT_BYTES)).isEqualTo(CompactionStep.LACKED_ROOM);
    assertThat(journal.lower.takenEvents).isZero();

    assertThat(journal.tidy(Aim.SPACE, 3 * EVENT_BYTES)).isEqualTo(CompactionStep.FINISHED);
    assertThat(journal.files.sizeBytes()).isEqualTo(SEGMENT_BYTES);
    assertThat(journal.replay("kept")).isEqualTo(numbers(1, 20));
  }

  @Test
  void aFullDiskLosesItsSparesWithoutAnyRoom() {
    journal.write("a", 1, 40, EVENT_BYTES);
    journal.delete("a", 40);
    journal.tidy();
    assertThat(journal.files.numbers()).hasSize(10);

    journal.log.seal();
    assertThat(journal.tidy(Aim.SPACE, 0)).isEqualTo(CompactionStep.FINISHED);
    assertThat(journal.files.numbers()).isEmpty();
  }

  @Test
  void aLargeIndexShrinks() {
    journal = new FakeJournal(new SegmentSettings(SEGMENT_BYTES, true, 100));
    for (int id = 0; id < 100; id++) {
      journal.write("id" + id, 1, 1, EVENT_BYTES);
    }

    journal.tidy();

    assertThat(journal.scan().index.size()).isBetween(50L, 100L);
    assertThat(journal.replay("id0")).containsExactly(1L);
  }

  @Test
  void aReplayGetsEachEventOnceAlthoughItMovesAndTheFilesAreWanted() {
    for (long number = 1; number <= 5; number++) {
      journal.write("quiet", number, number, 10);
      journal.write("busy", 4 * number - 3, 4 * number, EVENT_BYTES);
    }
    EventReader reader = journal.log.read("quiet", 1, Long.MAX_VALUE);

    journal.delete("busy", 20);
    journal.tidy();
    journal.write("busy", 21, 60, EVENT_BYTES);

    assertThat(journal.lower.takenEvents).isPositive();
    assertThat(journal.replay("quiet", reader)).isEqualTo(numbers(1, 5));
    journal.tidy(Aim.SPACE, Long.MAX_VALUE);
    assertThat(journal.files.numbers()).doesNotContain(1L);
  }

  @Test
  void aFileThatCannotBeReadOrDeletedDoesNotStopTheWrites() {
    journal.write("quiet", 1, 1, 10);
    journal.write("a", 1, 12, EVENT_BYTES);
    journal.delete("a", 12);
    journal.files.broken.addAll(List.of(1L, 2L));

    journal.tidy(Aim.SPACE, Long.MAX_VALUE);
    journal.write("a", 13, 13, 10);
    assertThat(journal.files.numbers()).contains(1L, 2L);

    journal.files.broken.clear();
    journal.tidy(Aim.SPACE, Long.MAX_VALUE);
    assertThat(journal.files.numbers()).doesNotContain(1L, 2L);
    assertThat(journal.replay("quiet")).containsExactly(1L);
  }

  @Test
  void theSparesAreGoneAfterAFailedWrite() {
    journal.write("a", 1, 12, EVENT_BYTES);
    journal.delete("a", 12);
    journal.tidy();
    journal.files.goodSyncs = 0;
    assertThatThrownBy(() -> journal.write("a", 13, 13, 10)).isInstanceOf(UncheckedIOException.class);
    assertThatThrownBy(() -> journal.write("a", 13, 13, 10)).isInstanceOf(IllegalStateException.class);

    journal.log.close();

    assertThat(journal.files.numbers()).containsExactly(3L);
  }

  @Test
  void aBatchBeginsAtMostOneSegmentAndAStepEmptiesMany() {
    for (long round = 1; round <= 5; round++) {
      for (long number = 10 * round - 9; number <= 10 * round; number++) {
        journal.append("busy", EVENT_BYTES, number);
      }
      journal.append("quiet", 10, round);
      journal.log.sync();
    }
    assertThat(journal.files.numbers()).hasSize(5);

    journal.delete("busy", 50);
    assertThat(journal.log.tidy(Aim.SPEED, () -> Long.MAX_VALUE)).isEqualTo(CompactionStep.UNFINISHED);
    assertThat(journal.lower.takenEvents).isEqualTo(4);
  }

  @Test
  void aLinkedFileIsNotReused() {
    journal.write("a", 1, 12, EVENT_BYTES);
    journal.files.linked.add(1L);
    journal.delete("a", 12);

    journal.tidy();

    assertThat(journal.files.numbers()).containsExactly(2L, 3L);
  }

  @Test
  void numbersThatDoNotRiseAreRefused() {
    journal.write("a", 1, 3, 10);
    EventWrite again = new EventWrite("a", List.of(FakeJournal.event("a", 3, 10)));

    assertThat(journal.log.maybeAppend(again)).isFalse();
    journal.delete("a", 3);
    assertThat(journal.log.maybeAppend(again)).isFalse();
  }

  @Test
  void onlySmallWritesAddZerosForTheNextOnes() {
    journal = new FakeJournal(new SegmentSettings(8 << 20, true));
    journal.write("a", 1, 1, 100);
    long grownBytes = journal.files.sizeBytes();
    journal.write("a", 2, 100, 100);
    assertThat(journal.files.sizeBytes()).isEqualTo(grownBytes);

    long beforeBytes = journal.files.writtenBytes;
    journal.write("a", 101, 110, 300_000);
    journal.write("a", 111, 111, 3_000_000);
    assertThat(journal.files.writtenBytes - beforeBytes).isBetween(6_000_000L, 6_400_000L);
    assertThat(journal.replay("a")).isEqualTo(numbers(1, 111));
  }
}
