package io.flotilla.scenarios.files;

import io.flotilla.scenarios.cluster.LocalCluster;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import tools.jackson.databind.ObjectMapper;

/** A cluster of {@code up --files}. Its clients have a static key and a region, so they contact nothing but the nodes. */
public record FilesCluster(LocalCluster nodes) implements AutoCloseable {
  static {
    System.setProperty("aws.disableEc2Metadata", "true");
  }

  /** {@code settings} are as for {@link LocalCluster#start}. */
  public static FilesCluster start(Path folder, int size, String... settings) {
    Stream<String> options = Stream.of("--files", "--s3-port=" + LocalCluster.freePorts(size + 2));
    return new FilesCluster(LocalCluster.start(folder, size, Stream.concat(options, Stream.of(settings)).toArray(String[]::new)));
  }

  public URI endpoint(String nodeId) {
    return new ObjectMapper().readTree(nodes.folder().resolve("nodes.json")).valueStream()
        .filter(entry -> entry.path("id").asString().equals(nodeId))
        .map(entry -> URI.create(entry.path("s3").asString())).findFirst().orElseThrow();
  }

  /** The key that {@code up} has created. It may write all buckets. */
  public AwsCredentials key() {
    try (ProfileCredentialsProvider file = ProfileCredentialsProvider.builder().profileName("default")
        .profileFile(profile -> profile.type(ProfileFile.Type.CREDENTIALS).content(nodes.folder().resolve("s3-credentials"))).build()) {
      return file.resolveCredentials();
    }
  }

  /** The AWS SDK with its defaults. The caller closes it. */
  public S3Client client(String nodeId) {
    return clientBuilder(nodeId).build();
  }

  public S3ClientBuilder clientBuilder(String nodeId) {
    return S3Client.builder().endpointOverride(endpoint(nodeId)).forcePathStyle(true).region(Region.US_EAST_1)
        .credentialsProvider(StaticCredentialsProvider.create(key()));
  }

  /**
   * A client in its own process, without the user's settings and proxies. It has the key in AWS's variables, and the node in
   * {@code AWS_ENDPOINT_URL}. For rclone, the remote is {@code flotilla:}.
   */
  public ProcessBuilder program(String nodeId, Path home, String... command) {
    ProcessBuilder builder = new ProcessBuilder(command).directory(home.toFile());
    AwsCredentials key = key();
    String endpoint = endpoint(nodeId).toString();
    Map<String, String> variables = builder.environment();
    variables.keySet().retainAll(Set.of("PATH"));
    variables.putAll(Map.of("HOME", home.toString(), "LC_ALL", "C.UTF-8", "AWS_EC2_METADATA_DISABLED", "true",
        "AWS_ACCESS_KEY_ID", key.accessKeyId(), "AWS_SECRET_ACCESS_KEY", key.secretAccessKey(),
        "AWS_DEFAULT_REGION", "us-east-1", "AWS_ENDPOINT_URL", endpoint));
    Map.of("TYPE", "s3", "PROVIDER", "Other", "ENDPOINT", endpoint, "ACCESS_KEY_ID", key.accessKeyId(),
        "SECRET_ACCESS_KEY", key.secretAccessKey()).forEach((name, value) -> variables.put("RCLONE_CONFIG_FLOTILLA_" + name, value));
    return builder;
  }

  @Override
  public void close() {
    nodes.close();
  }
}
