package io.flotilla.persistence.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterAll;

/** The same contract for a journal that writes to segments. */
class SegmentContractTest extends JournalContractTest {
  @Override
  int level() {
    return TieredJournal.LEVEL;
  }

  @AfterAll
  void segmentsWereUsed() {
    assertThat(directory.resolve("journal")).isDirectoryContaining("glob:**.segment");
  }
}
