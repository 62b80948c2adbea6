package io.flotilla.signer;

import java.io.IOException;
import java.util.Optional;

/** The key with which an S3 client signs its requests. Only a temporary key has a session token. */
public record ClientKey(String id, String secret, Optional<String> sessionToken) {
  public ClientKey(String id, String secret) {
    this(id, secret, Optional.empty());
  }

  /** {@code source} names the origin of the values, for the error message. The message never shows a value. */
  static ClientKey checked(String source, String id, String secret, Optional<String> sessionToken) throws IOException {
    if (!id.matches("[!-~&&[^/,]]{1,128}")) {
      throw new IOException(source + ": the key's id must have 1 to 128 ASCII characters, without space, slash or comma");
    }
    if (!sessionToken.stream().allMatch(token -> token.matches("[!-~]+"))) {
      throw new IOException(source + ": the key's session token must have only ASCII characters, without spaces");
    }
    return new ClientKey(id, secret, sessionToken);
  }

  /** Leaves out the secret and the token. */
  @Override
  public String toString() {
    return id;
  }
}
