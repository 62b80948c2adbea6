package io.flotilla.scenarios.fairness;

import io.flotilla.scenarios.cluster.LocalCluster;
import java.io.IOException;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import tools.jackson.databind.JsonNode;

/** A user with credentials for all ports. With ZooKeeper's SASL, the name is the password too. */
record Login(String name, String token, AwsCredentials s3Key) {
  static Login create(LocalCluster node, String name) throws IOException {
    node.complete("n1", "PUT", "/v1/access/" + name, "{'write':['','etcd://','s3://fair/']}");
    JsonNode key = node.expect(201, "POST", "/v1/access/%s/s3-keys".formatted(name), "{}");
    String token = node.expect(201, "POST", "/v1/access/%s/tokens".formatted(name), "{}").path("token").asString();
    return new Login(name, token, AwsBasicCredentials.create(key.path("id").asString(), key.path("secret").asString()));
  }
}
