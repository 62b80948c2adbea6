package io.flotilla.scenarios.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.flotilla.scenarios.cluster.Cli;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * boto3, rclone and s3cmd, each in a process of its own. Their tours are in {@code src/test/resources/s3}. A tour is skipped
 * without its client, unless {@code FLOTILLA_REQUIRE_S3_CLIENTS} is set.
 */
abstract class TourCases extends BucketFixture {
  TourCases(FilesCluster cluster) {
    super(cluster);
  }

  /** Only this Python sees Debian's packages. Each tour ends with nothing but the object {@code done} in its bucket. */
  @ParameterizedTest(name = "{1}")
  @CsvSource({"/usr/bin/python3, boto3_tour.py, /usr/bin/python3 -c \"import boto3\"", "bash, rclone_tour.sh, command -v rclone",
      "bash, s3cmd_tour.sh, command -v s3cmd"})
  void theClientPassesItsTour(String interpreter, String tour, String check, @TempDir Path home) throws Exception {
    boolean isRequired = System.getenv().containsKey("FLOTILLA_REQUIRE_S3_CLIENTS");
    assumeTrue(isRequired || Cli.run(cluster.program("n1", home, "sh", "-c", check)).status() == 0, "needs " + tour.substring(0, tour.indexOf('_')));
    for (String resource : List.of(tour, "odd_files.sh")) {
      try (InputStream content = TourCases.class.getResourceAsStream("/s3/" + resource)) {
        Files.copy(content, home.resolve(resource));
      }
    }

    Cli.Result result = Cli.run(cluster.program("n1", home, interpreter, tour, bucket));

    assertThat(result.status()).as("%s%s", result.out(), result.err()).isZero();
    assertThat(keys()).containsExactly("done");
  }
}
