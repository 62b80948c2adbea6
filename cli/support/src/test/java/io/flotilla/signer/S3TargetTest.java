package io.flotilla.signer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class S3TargetTest {
  private static final Map<String, String> AWS = Map.of("AWS_ACCESS_KEY_ID", "OTHER", "AWS_SECRET_ACCESS_KEY", "s",
      "AWS_ENDPOINT_URL", "http://127.0.0.1:2/", "AWS_REGION", "eu-west-1", "AWS_PROFILE", "work");

  @TempDir
  Path data;

  @Test
  void aLocalClusterIgnoresTheVariablesEvenWhileItIsStopped() throws IOException {
    Files.writeString(data.resolve("s3-credentials"), "\uFEFF[default]\r\naws_access_key_id=ID\r\naws_secret_access_key=t");
    assertThatThrownBy(() -> find(AWS)).hasMessageContaining("no cluster is running");

    Files.writeString(data.resolve("nodes.json"), "[{\"s3\":\"http://127.0.0.1:1\"}]");
    assertThat(find(AWS)).isEqualTo(new S3Target(List.of(URI.create("http://127.0.0.1:1")), new ClientKey("ID", "t"), "us-east-1"));
    assertThatThrownBy(() -> find(Map.of("FLOTILLA_ENDPOINT", "http://127.0.0.1:3"))).hasMessageContaining("does not name S3 ports");
  }

  @Test
  void withoutALocalClusterTheVariablesApply() throws IOException {
    assertThat(find(AWS)).isEqualTo(new S3Target(List.of(URI.create("http://127.0.0.1:2")), new ClientKey("OTHER", "s"), "eu-west-1"));
  }

  @Test
  void aSessionTokenComesFromTheSamePlaceAsItsKey() throws IOException {
    Map<String, String> environment = new HashMap<>(AWS);
    environment.put("AWS_SESSION_TOKEN", "one\ntwo");
    assertThatThrownBy(() -> find(environment)).hasMessageContaining("session token").hasMessageNotContaining("two");
    environment.put("AWS_SESSION_TOKEN", "a+b/c=");
    assertThat(find(environment).key().sessionToken()).contains("a+b/c=");

    Path file = Files.writeString(data.resolve("keys"), "[work]\naws_access_key_id=ID\naws_secret_access_key=t\naws_session_token = d==");
    environment.putAll(Map.of("AWS_ACCESS_KEY_ID", "", "AWS_SECRET_ACCESS_KEY", "", "AWS_SHARED_CREDENTIALS_FILE", file.toString()));
    assertThat(find(environment).key()).isEqualTo(new ClientKey("ID", "t", Optional.of("d==")));
  }

  @Test
  void thereIsNoDefaultHost() {
    assertThatThrownBy(() -> find(Map.of("AWS_ACCESS_KEY_ID", "ID", "AWS_SECRET_ACCESS_KEY", "s"))).hasMessageContaining("use --endpoint");
  }

  private S3Target find(Map<String, String> environment) throws IOException {
    return new S3Target.Search(List.of(), data, false, environment).find();
  }
}
