package io.flotilla.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.flotilla.net.ConnectionPool;
import io.flotilla.net.Memory;
import io.flotilla.os.OpenFiles;
import io.flotilla.settings.SettingsReader;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConnectionBudgetTest {
  private final ConnectionPool pool = new ConnectionPool(new Memory(320 << 20, 320 << 20));

  @ParameterizedTest(name = "{0} connections, TLS {1}, {2} files")
  @CsvSource({"auto, false, 1000000, 7680, 7680, 512", "auto, true, 1000000, 3840, 3840, 160", "auto, false, 1024, 270, 135, 67",
      "10, false, 1024, 10, 260, 67", "20000, false, 65536, 20000, 7680, 512"})
  void theConnectionsFitThePoolAndTheOpenFiles(String wanted, boolean hasTls, long files, int served, int watchers, int spare) {
    SettingsReader reader = SettingsReader.of(ConfigFactory.parseString("flotilla.http { max-watchers = auto, max-connections = %s }".formatted(wanted)));

    ConnectionBudget budget = ConnectionBudget.from(reader, hasTls, pool, new OpenFiles(files).forHttp());

    assertThat(List.of(budget.served().limit(), budget.watchers().limit(), budget.spare())).containsExactly(served, watchers, spare);
  }

  @ParameterizedTest
  @CsvSource({"auto, 700, 700", "700, auto, 100", "auto, 5000, 400", "5000, auto, 400"})
  void anExplicitLimitThatFitsGetsItsFilesFirst(String connections, String watchers, int allowedWatchers) {
    SettingsReader reader = SettingsReader.of(ConfigFactory.parseString(
        "flotilla.http { max-connections = %s, max-watchers = %s }".formatted(connections, watchers)));

    assertThat(ConnectionBudget.from(reader, false, pool, 1000).watchers().limit()).isEqualTo(allowedWatchers);
  }

  @ParameterizedTest
  @CsvSource({"1024, 122", "65536, 10444"})
  void zooKeepersPortTakesItsFilesFromTheShareOfHttp(long limit, int connections) {
    SettingsReader reader = SettingsReader.of(ConfigFactory.parseString("flotilla.http { max-watchers = auto, max-connections = auto }"));
    OpenFiles files = new OpenFiles(limit);

    ConnectionBudget budget = ConnectionBudget.from(reader, false, pool, files.forHttpBesideZooKeeper());

    assertThat(budget.maxFiles() + budget.spare()).isEqualTo(connections);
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
}
