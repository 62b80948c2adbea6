package io.flotilla.persistence.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WrittenMarkTest {
  @TempDir
  private Path database;

  /** Depending on the file system, a new file that was never synced comes back empty or with zeros. */
  @ParameterizedTest
  @ValueSource(ints = {0, 84})
  void aMarkThatAPowerCutHasLostIsNotReportedAsDamage(int zeros) throws IOException {
    assertThat(warningsAbout(new byte[zeros])).isEmpty();
  }

  @Test
  void aMarkWithAFlippedBitIsReported() throws IOException {
    byte[] mark = WrittenMark.NONE.withManifest(5, 100).encode();
    mark[9] ^= 1;

    assertThat(warningsAbout(mark)).singleElement().asString().contains("The file is ignored");
  }

  private List<String> warningsAbout(byte[] content) throws IOException {
    Files.write(database.resolve(WrittenMark.FILE), content);
    Logger log = (Logger) RocksOptions.LOG;
    ListAppender<ILoggingEvent> lines = new ListAppender<>();
    lines.start();
    log.addAppender(lines);
    log.setLevel(Level.WARN);
    try {
      assertThat(WrittenMark.read(database)).isEqualTo(WrittenMark.NONE);
    } finally {
      log.setLevel(null);
      log.detachAppender(lines);
    }
    // Other tests log at the same time.
    synchronized (lines) {
      return lines.list.stream().map(ILoggingEvent::getFormattedMessage).filter(line -> line.contains(database.toString())).toList();
    }
  }
}
