package io.flotilla.scenarios.files;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** What applications and operators bring from MinIO: their keys, and their probes. */
class MinioCases extends BucketFixture {
  private static final List<String> PROBES = List.of("live", "ready", "cluster", "cluster/read");

  MinioCases(FilesCluster cluster) {
    super(cluster);
  }

  @Test
  void anApplicationKeepsItsKeyAndNoNodeAcceptsARevokedSecret() throws Exception {
    cluster.nodes().complete("n1", "PUT", "/v1/access/" + bucket, "{\"write\":[\"s3://\"]}");
    assertThat(importKey("minioadmin").err()).contains("16 to 128").doesNotContain("minioadmin");
    assertThat(importKey("the-first/Secret+1").status()).isZero();
    assertThat(importKey("the-second/Secret+2").err()).contains("revoke it first").doesNotContain("Secret");
    cluster.nodes().ids().forEach(node -> assertThat(isAccepted(node, "the-first/Secret+1")).isTrue());

    assertThat(run("access", "revoke", "shop-app").status()).isZero();
    assertThat(importKey("the-second/Secret+2").status()).isZero();

    for (String node : cluster.nodes().ids()) {
      Await.until(node + " accepts the new secret", () -> isAccepted(node, "the-second/Secret+2"));
      assertThat(isAccepted(node, "the-first/Secret+1")).isFalse();
      assertThat(cluster.nodes().folder().resolve("logs/" + node + ".log")).content().doesNotContain("Secret+");
    }
  }

  @Test
  void probesNeedNoCredentialsAndAPublicObjectWins() throws Exception {
    for (String probe : PROBES) {
      assertThat(probe("GET", probe)).isEqualTo("200 ");
      assertThat(probe("HEAD", probe)).isEqualTo("200 ");
    }
    assertThat(probe("GET", "cluster?maintenance=true")).startsWith("501").contains("ok-to-stop");
    assertThat(probe("GET", "other")).startsWith("403");

    s3.createBucket(request -> request.bucket("minio"));
    s3.putObject(request -> request.bucket("minio").key("health/live"), RequestBody.fromString("an object"));
    assertThat(probe("GET", "live")).isEqualTo("200 ");
    s3.putBucketPolicy(request -> request.bucket("minio").policy("""
        {"Statement":[{"Effect":"Allow","Principal":"*","Action":"s3:GetObject","Resource":"arn:aws:s3:::minio/*"}]}"""));
    Await.until("the object wins", () -> probe("GET", "live").equals("200 an object"));
    assertThat(probe("GET", "ready")).isEqualTo("200 ");
  }

  private String probe(String method, String name) throws IOException, InterruptedException {
    try (HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      HttpResponse<String> answer = client.send(HttpRequest.newBuilder(cluster.endpoint("n2").resolve("/minio/health/" + name))
          .method(method, HttpRequest.BodyPublishers.noBody()).build(), HttpResponse.BodyHandlers.ofString());
      return answer.statusCode() + " " + answer.body();
    }
  }

  private Cli.Result importKey(String secret) throws Exception {
    Path file = Files.writeString(cluster.nodes().folder().resolveSibling("shop.credentials"),
        "[default]\r\naws_access_key_id = shop-app\r\naws_secret_access_key = %s\r\n".formatted(secret));
    return run("access", "import-key", bucket, file.toString());
  }

  private Cli.Result run(String... command) throws Exception {
    Path folder = cluster.nodes().folder();
    return Cli.run(folder, Stream.concat(Stream.of(command), Stream.of("--data", folder.toString())).toArray(String[]::new));
  }

  private boolean isAccepted(String node, String secret) {
    try (S3Client client = cluster.clientBuilder(node).credentialsProvider(() -> AwsBasicCredentials.create("shop-app", secret)).build()) {
      client.headBucket(request -> request.bucket(bucket));
      return true;
    } catch (S3Exception refusal) {
      assertThat(refusal.statusCode()).isEqualTo(403);
      return false;
    }
  }
}
