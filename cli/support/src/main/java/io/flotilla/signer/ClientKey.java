package io.flotilla.signer;

import java.io.IOException;

/** The key with which an S3 client signs its requests. */
public record ClientKey(String id, String secret) {
  /** {@code source} names the origin of both values, for the error message. The message never shows a value. */
  static ClientKey checked(String source, String id, String secret) throws IOException {
    if (!id.matches("[!-~&&[^/,]]{1,128}")) {
      throw new IOException(source + ": the key's id must have 1 to 128 ASCII characters, without space, slash or comma");
    }
    return new ClientKey(id, secret);
  }

  /** Leaves out the secret. */
  @Override
  public String toString() {
    return id;
  }
}
