package io.flotilla.scenarios.files;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.cluster.Cli;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** {@code flotilla files} and {@code flotilla bench --s3} in a shell, with a real node. */
@Tag("slow")
@Tag("files")
class FilesCommandsTest {
  @Test
  void aFolderComesBackUnchanged(@TempDir Path home) throws Exception {
    try (FilesCluster cluster = FilesCluster.start(Files.createDirectory(home.resolve(".flotilla")), 1)) {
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
      listAndRestoreVersions(home);
      refuseABucketInTheHostName(cluster);
      keepALockedVersion(home, cluster);

      assertThat(run(home, "./flotilla bench --s3 --bucket docs --json --keys 4 --connections 4 --read-share 1 --warmup 0s "
          + "--duration 1s --timeout 60s").out()).contains("\"errors\":{}");
      assertThat(run(home, "./flotilla files rb --force s3://docs && ./flotilla files ls").out()).doesNotContain("docs");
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

  private static void listAndRestoreVersions(Path home) throws IOException, InterruptedException {
    Cli.Result result = run(home, """
        ./flotilla files mb s3://state
        echo one | ./flotilla files cp - 's3://state/dir/ü +a'
        ./flotilla files restore 's3://state/dir/ü +a' || ./flotilla files versioning --enable s3://state
        before=$(date -u +%FT%TZ) && sleep 1
        echo two | ./flotilla files cp - 's3://state/dir/ü +a'
        ./flotilla files rm --recursive s3://state/dir
        ./flotilla files restore --recursive s3://state/dir && ./flotilla files cp 's3://state/dir/ü +a' -
        ./flotilla files restore --at "$before" 's3://state/dir/ü +a' && ./flotilla files cp 's3://state/dir/ü +a' -
        ./flotilla files restore --id 0123 's3://state/dir/ü +a' || echo "status $?"
        ./flotilla files ls --versions --recursive s3://state | cut -c 23- | sed 's/[0-9a-f]\\{16\\}/ID/' | tr -s ' '
        ./flotilla files rb --force s3://state""");

    assertThat(result.out().lines()).containsExactly("enabled", "two", "one", "status 1", " 4 B ID * s3://state/dir/ü +a",
        " 4 B ID s3://state/dir/ü +a", " deleted ID s3://state/dir/ü +a", " 4 B ID s3://state/dir/ü +a",
        " 4 B null s3://state/dir/ü +a");
    assertThat(result.err()).contains("versioning must be enabled", "no version fits", "deleted 5 versions");
  }

  private static void refuseABucketInTheHostName(FilesCluster cluster) throws IOException {
    assertThat(new RawRequest(cluster, "n1", "PUT", "/docs/stray").host("photos.example.com").send())
        .startsWith("HTTP/1.1 200");
    assertThat(new RawRequest(cluster, "n1", "PUT", "/photos").host("photos.example.com").body("").send())
        .isEqualTo("400 InvalidRequest");
    assertThat(new RawRequest(cluster, "n1", "PUT", "/photos").body("").send()).startsWith("HTTP/1.1 200");
    assertThat(new RawRequest(cluster, "n1", "PUT", "/docs/stray").host("photos.node1").response())
        .contains("400 Bad Request", "flotilla.files.s3.domain to node1");
  }

  private static void keepALockedVersion(Path home, FilesCluster cluster) throws IOException, InterruptedException {
    try (S3Client s3 = cluster.client("n1")) {
      s3.createBucket(request -> request.bucket("safe").objectLockEnabledForBucket(true));
      s3.putObject(request -> request.bucket("safe").key("a").objectLockLegalHoldStatus("ON"),
          RequestBody.fromString("kept"));
      s3.deleteObject(request -> request.bucket("safe").key("a"));
    }
    Cli.Result result = run(home, """
        ./flotilla files rb --force s3://safe || ./flotilla files ls s3://safe
        ./flotilla files restore s3://safe/a && ./flotilla files cp s3://safe/a -""");

    assertThat(result.out()).isEqualTo("kept");
    assertThat(result.err()).contains("stays with 2 versions, because of object lock");
  }

  private static Cli.Result run(Path home, String script) throws IOException, InterruptedException {
    Cli.Result result = Cli.script(home, "set -e\nexport AWS_ACCESS_KEY_ID=unrelated AWS_PROFILE=unrelated\n" + script);
    assertThat(result.status()).as(result.out() + result.err()).isZero();
    return result;
  }
}
