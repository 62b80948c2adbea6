package io.flotilla.scenarios.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.LocalCluster;
import java.io.IOException;
import java.io.StringReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** {@code up --files} and the keys, as an operator uses them. */
@Tag("slow")
@Tag("files")
class UpWithFilesTest {
  @TempDir
  private Path home;

  @Test
  void laterStartsKeepPortsAndKeyUntilTheKeyIsRevoked() throws IOException, InterruptedException {
    try (FilesCluster cluster = FilesCluster.start(home.resolve(".flotilla"), 1, "--zookeeper-port=" + LocalCluster.freePorts(2));
        S3Client first = cluster.client("n1")) {
      AwsCredentials key = cluster.key();
      int port = cluster.endpoint("n1").getPort();
      assertThat(Files.getPosixFilePermissions(home.resolve(".flotilla/s3-credentials")))
          .isEqualTo(PosixFilePermissions.fromString("rw-------"));
      first.createBucket(bucket -> bucket.bucket("logs"));
      first.putObject(object -> object.bucket("logs").key("a"), RequestBody.fromString("text"));
      assertThat(run("backup", "create", "all.gz", "--without", "files").err()).contains("lacks the files", "lacks the S3 keys");
      Await.until("n1 shows its chunk", () -> cluster.nodes().expect(200, "GET", "/v1/nodes/n1", "").path("chunks").asInt() > 0);

      cluster.nodes().kill("n1");
      cluster.nodes().up(2);
      assertThat(cluster.key()).isEqualTo(key);
      assertThat(run("status").out()).contains("http://127.0.0.1:%d, http://127.0.0.1:%d".formatted(port, port + 1));
      aKeyHasThePermissionsOfItsName(cluster);

      Cli.until(revoke -> revoke.status() == 0 || revoke.err().contains("no token has"), home, "access", "revoke", key.accessKeyId());
      Cli.until(up -> up.status() == 0 && up.err().contains("no longer accepts the key"), home, "up", "--detach");
      assertThat(cluster.key()).isEqualTo(key);
      assertThat(run("up", "--detach", "--files").out()).contains(cluster.key().accessKeyId())
          .doesNotContain(key.accessKeyId(), cluster.key().secretAccessKey());
      assertThat(home.resolve(".flotilla/s3-credentials.1")).content().contains(key.accessKeyId());

      run("down");
      for (String log : List.of("n1.log", "n1.out", "n2.log", "n2.out")) {
        assertThat(home.resolve(".flotilla/logs").resolve(log)).content().doesNotContain("ERROR");
      }
    }
  }

  private void aKeyHasThePermissionsOfItsName(FilesCluster cluster) throws IOException {
    run("access", "add", "shop", "--read", "s3://logs/");
    Properties printed = new Properties();
    printed.load(new StringReader(run("access", "token", "shop", "--s3").out()));
    var key = AwsBasicCredentials.create(printed.getProperty("aws_access_key_id"), printed.getProperty("aws_secret_access_key"));
    try (S3Client shop = cluster.clientBuilder("n2").credentialsProvider(StaticCredentialsProvider.create(key)).build()) {
      assertThat(shop.getObjectAsBytes(object -> object.bucket("logs").key("a")).asUtf8String()).isEqualTo("text");
      assertThatThrownBy(() -> shop.deleteObject(object -> object.bucket("logs").key("a")))
          .isInstanceOfSatisfying(S3Exception.class, refusal -> assertThat(refusal.statusCode()).isEqualTo(403));
    }
    Path log = home.resolve(".flotilla/logs/n2.log");
    Await.until("the refusal is logged", () -> Files.readString(log).contains("DeleteObject s3://logs/a (AccessDenied)"));
    assertThat(log).content().doesNotContain(key.secretAccessKey());
  }

  @Test
  void aPortInUseIsNotRemembered() throws IOException, InterruptedException {
    int port = LocalCluster.freePorts(2);
    try (ServerSocket _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      assertThat(Cli.run(home, "up", "--detach", "--nodes=1", "--s3-port=" + port, "--http-port=" + (port + 1)).err())
          .contains("port %d, for S3 clients on n1, is in use".formatted(port), "--s3-port");
    }
    assertThat(home.resolve(".flotilla/cluster.json")).doesNotExist();
  }

  /** Repeats the command until it succeeds, because an election may come at any time. */
  private Cli.Result run(String... arguments) {
    return Await.value(String.join(" ", arguments), () -> {
      Cli.Result result = Cli.run(home, arguments);
      if (result.status() != 0) {
        throw new IOException(result.err());
      }
      return Optional.of(result);
    });
  }
}
