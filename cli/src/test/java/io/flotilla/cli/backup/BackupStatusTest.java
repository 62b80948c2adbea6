package io.flotilla.cli.backup;

import static io.flotilla.cli.common.Json.JSON;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

class BackupStatusTest {
  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {"|||There is no backup yet.",
      "01 |    |         | The last backup is from T01.",
      "   | 02 | files   | The last backup is from T02, and lacks the files. There is no complete backup yet.",
      "01 | 02 | files   | The last backup is from T02, and lacks the files. The last complete one is from T01.",
      "02 | 02 | s3-keys | The last backup is from T02, and lacks the S3 keys."})
  void theStatusSaysWhatTheLastBackupLacks(String completeHour, String partialHour, String lacks, String expected) {
    ObjectNode state = JSON.createObjectNode().put("lastBackup", completeHour == null ? null : timeAt(completeHour));
    if (partialHour != null) {
      state.putObject("partialBackup").put("time", timeAt(partialHour)).putArray("lacks").add(lacks);
    }

    assertThat(BackupStatus.describe(state)).isEqualTo(expected.replaceAll("T(0.)", "2030-01-31T$1:00:00Z"));
  }

  private static String timeAt(String hour) {
    return "2030-01-31T%s:00:00.123Z".formatted(hour);
  }
}
