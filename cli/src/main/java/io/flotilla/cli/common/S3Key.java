package io.flotilla.cli.common;

import com.fasterxml.jackson.databind.JsonNode;

/** A key for S3 clients, and its form as a credentials file of AWS. */
public record S3Key(String id, String secret) {
  /** The file that {@code up} writes into the folder of its cluster. */
  public static final String FILE = "s3-credentials";

  /** The key in a node's answer to its creation. */
  public static S3Key of(JsonNode created) {
    return new S3Key(created.path("id").asText(), created.path("secret").asText());
  }

  /** Has no line feed at its end. */
  public String asProfile() {
    return "[default]\naws_access_key_id = %s\naws_secret_access_key = %s".formatted(id, secret);
  }

  @Override
  public String toString() {
    return id;
  }
}
