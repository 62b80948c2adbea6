package io.flotilla.s3;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.access.Permissions;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class S3PermissionsTest {
  @ParameterizedTest
  @CsvSource({"'', false, false, false", "s3:, false, false, false", "s3://, true, true, true", "s3://lo, true, true, true",
      "s3://logs/, true, true, true", "s3://logs/2027/, true, false, true", "s3://logs/2026/, false, false, true",
      "s3://logs2/, false, false, false"})
  void onlyPrefixesWithTheSchemeCount(String prefix, boolean coversKey, boolean coversBucket, boolean seesBucket) {
    S3Permissions writer = new S3Permissions(new Permissions(List.of(), List.of(prefix), false, false, false));
    S3Permissions reader = new S3Permissions(new Permissions(List.of(prefix), List.of(), true, true, false));

    assertThat(List.of(writer.mayWrite("logs", "2027/a"), writer.mayRead("logs", "2027/a"), reader.mayRead("logs", "2027/a")))
        .containsOnly(coversKey);
    assertThat(List.of(writer.mayCreateOrDelete("logs"), reader.mayRead("logs", ""))).containsOnly(coversBucket);
    assertThat(List.of(writer.maySee("logs"), reader.maySee("logs"))).containsOnly(seesBucket);
    assertThat(List.of(reader.mayWrite("logs", "2027/a"), reader.mayCreateOrDelete("logs"))).containsOnly(false);
  }
}
