package io.flotilla.http;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.typesafe.config.ConfigFactory;
import io.flotilla.os.OpenFiles;
import io.flotilla.settings.SettingsReader;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

class ConnectionBudgetTest {
  @ParameterizedTest(name = "{0} connections, TLS {1}, {2} files")
  @CsvSource({"auto, false, 1000000, 2048, 4096, 1024", "auto, true, 1000000, 512, 1024, 256", "auto, false, 1024, 135, 135, 67",
      "10, false, 1024, 10, 260, 67", "20000, false, 65536, 20000, 4096, 1024"})
  void theConnectionsFitTheHeapAndTheOpenFiles(String wanted, boolean hasTls, long files, int served, int watchers, int spare) {
    SettingsReader reader = SettingsReader.of(ConfigFactory.parseString("flotilla.http { max-watchers = auto, max-connections = %s }".formatted(wanted)));

    assertThat(ConnectionBudget.from(reader, hasTls, 512 << 20, new OpenFiles(files), new OpenFiles(files).forHttp()))
        .isEqualTo(new ConnectionBudget(served, watchers, spare));
  }

  @ParameterizedTest
  @CsvSource({"1024, 122", "65536, 7168"})
  void zooKeepersPortTakesItsFilesFromTheShareOfHttp(long limit, int connections) {
    SettingsReader reader = SettingsReader.of(ConfigFactory.parseString("flotilla.http { max-watchers = auto, max-connections = auto }"));
    OpenFiles files = new OpenFiles(limit);

    ConnectionBudget budget = ConnectionBudget.from(reader, false, 512 << 20, files, files.forHttpBesideZooKeeper());

    assertThat(budget.served() + budget.watchers() + budget.spare()).isEqualTo(connections);
    assertThat(connections + files.forZooKeeper()).isLessThanOrEqualTo(files.forHttp());
  }

  @ParameterizedTest
  @CsvSource({"1024", "65536"})
  void theFileStoreTakesItsFilesFromTheSharesOfHttpAndZooKeeper(long limit) {
    OpenFiles files = new OpenFiles(limit).withFileStore(true);
    int left = new OpenFiles(limit).forHttp() - files.forS3() - 3 * files.forChunks();

    assertThat(files.forHttp()).isLessThanOrEqualTo(left);
    assertThat(files.forHttpBesideZooKeeper() + files.forZooKeeper()).isLessThanOrEqualTo(left);
  }

  @Test
  void aHeapThatAllowsOnlyFewConnectionsGetsAWarningUnlessTheLimitIsExplicit() {
    assertThat(warningsWithTls("auto", 28)).singleElement().asString().contains("only 28 HTTP connections", "-Xmx");
    assertThat(warningsWithTls("auto", 100)).isEmpty();
    assertThat(warningsWithTls("28", 28)).isEmpty();
  }

  private static List<String> warningsWithTls(String wanted, long countedMebibytes) {
    SettingsReader reader = SettingsReader.of(ConfigFactory.parseString("flotilla.http { max-watchers = auto, max-connections = %s }".formatted(wanted)));
    OpenFiles files = new OpenFiles(65536);
    Logger log = (Logger) LoggerFactory.getLogger(ConnectionBudget.class);
    ListAppender<ILoggingEvent> lines = new ListAppender<>();
    lines.start();
    log.addAppender(lines);
    log.setLevel(Level.WARN);
    try {
      ConnectionBudget.from(reader, true, countedMebibytes << 20, files, files.forHttp());
    } finally {
      log.setLevel(null);
      log.detachAppender(lines);
    }
    // Other tests log at the same time.
    String thread = Thread.currentThread().getName();
    synchronized (lines) {
      return lines.list.stream().filter(line -> line.getThreadName().equals(thread)).map(ILoggingEvent::getFormattedMessage).toList();
    }
  }
}
