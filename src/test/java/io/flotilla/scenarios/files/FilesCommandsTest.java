package io.flotilla.scenarios.files;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.cluster.Cli;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code flotilla files} and {@code flotilla bench --s3} in a shell, with a real node. */
@Tag("slow")
@Tag("files")
class FilesCommandsTest {
  @Test
  void aFolderComesBackUnchanged(@TempDir Path home) throws Exception {
    try (FilesCluster _ = FilesCluster.start(Files.createDirectory(home.resolve(".flotilla")), 1)) {
      run(home, """
          mkdir -p in/sub && : > in/empty && echo odd > 'in/sub/ü +%2F?*~#' && seq 1500000 > in/parts
          ./flotilla files mb s3://docs
          ./flotilla files cp --recursive in s3://docs/a
          ./flotilla files cp --recursive s3://docs/a s3://docs/ab
          ./flotilla files rm --recursive s3://docs/a""");
      assertThat(run(home, "./flotilla files ls --json s3://docs").out()).isEqualTo("{\"bucket\":\"docs\",\"prefix\":\"ab/\"}\n");

      Cli.Result download = run(home, """
          echo piped | ./flotilla files cp - s3://docs/ab/../escaped
          ./flotilla files cp s3://docs/ab/../escaped -
          ./flotilla files cp --recursive s3://docs/ab out || echo "status $?"
          diff -r in out""");
      assertThat(download.out()).isEqualTo("piped\nstatus 1\n");
      assertThat(download.err()).contains("../escaped cannot be used");
      assertThat(home.resolve("escaped")).doesNotExist();

      appendSnapshotAndRename(home);

      assertThat(run(home, "./flotilla bench --s3 --bucket docs --json --keys 4 --connections 4 --read-share 1 --warmup 0s "
          + "--duration 1s --timeout 60s").out()).contains("\"errors\":{}");
      assertThat(run(home, "./flotilla files rb --force s3://docs && ./flotilla files ls").out()).isEmpty();
    }
  }

  private static void appendSnapshotAndRename(Path home) throws IOException, InterruptedException {
    Cli.Result result = run(home, """
        ./flotilla files snapshot s3://docs/ab/sub s3://docs/copy
        ./flotilla files mv s3://docs/copy/ s3://docs/docs
        echo more | ./flotilla files append - 's3://docs/docs/ü +%2F?*~#'
        ./flotilla files mv 's3://docs/docs/ü +%2F?*~#' s3://docs/ab/sub/ || echo "status $?"
        ./flotilla files mv --force 's3://docs/docs/ü +%2F?*~#' s3://docs/ab/empty
        ./flotilla files cp s3://docs/ab/empty -""");
    assertThat(result.out()).isEqualTo("4\nstatus 1\nodd\nmore\n");
    assertThat(result.err()).contains("created s3://docs/copy/ with 1 object", "already exists. To replace it, use --force");
  }

  private static Cli.Result run(Path home, String script) throws IOException, InterruptedException {
    Cli.Result result = Cli.script(home, "set -e\nexport AWS_ACCESS_KEY_ID=unrelated AWS_PROFILE=unrelated\n" + script);
    assertThat(result.status()).as(result.out() + result.err()).isZero();
    return result;
  }
}
