package io.flotilla.scenarios.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads the samples that make nightly backups. */
class BackupSchedulesTest {
  /** With the option, a missing key is an error. A variable that gets lost would turn encryption off. */
  @ParameterizedTest
  @CsvSource({"flotilla-backup.service, ${CREDENTIALS_DIRECTORY}", "kubernetes-backup.yml, /etc/flotilla-backup"})
  void eachCommandNamesTheKey(String sample, String folder) throws IOException {
    assertThat(linesOf(sample)).filteredOn(line -> line.contains("bin/flotilla backup")).hasSize(2)
        .allMatch(command -> command.contains(" --key-file " + folder + "/backup.key"));
  }

  @Test
  void theUnitRetriesALimitedNumberOfTimes() throws IOException {
    assertThat(linesOf("flotilla-backup.service")).containsSubsequence(
        "[Unit]", "StartLimitIntervalSec=6h", "StartLimitBurst=6", "[Service]", "Restart=on-failure", "RestartSec=5min");
  }

  private static List<String> linesOf(String sample) throws IOException {
    return Files.readString(Image.DEPLOY.resolve(sample)).replace("\\\n", " ").lines().toList();
  }
}
