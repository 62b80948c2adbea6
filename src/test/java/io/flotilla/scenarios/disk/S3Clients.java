package io.flotilla.scenarios.disk;

import io.flotilla.scenarios.cluster.NodeProcess;
import java.io.IOException;
import java.net.URI;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Clients of a single node's S3 port. */
final class S3Clients {
  static {
    System.setProperty("aws.disableEc2Metadata", "true");
  }

  private S3Clients() {}

  /** Creates a user that may write all buckets, and a static key. */
  static S3Client ofWriter(NodeProcess node, int s3Port) throws IOException, InterruptedException {
    node.send("PUT", "/v1/access/writer", "{\"write\":[\"s3://\"]}");
    JsonNode key = new ObjectMapper().readTree(node.send("POST", "/v1/access/writer/s3-keys", "{}").body());
    return S3Client.builder().endpointOverride(URI.create("http://127.0.0.1:" + s3Port)).forcePathStyle(true).region(Region.US_EAST_1)
        .credentialsProvider(StaticCredentialsProvider.create(
            AwsBasicCredentials.create(key.path("id").asString(), key.path("secret").asString())))
        .build();
  }
}
