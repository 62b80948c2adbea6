package io.flotilla.files.namespace;

import io.flotilla.codec.Since;
import java.util.UUID;

/**
 * One attempt at a call that its client may repeat at any node.
 *
 * @param call the same for all attempts
 * @param number 1 for the first attempt, and higher for each later one
 */
@Since(3)
public record Attempt(UUID call, int number) {

  public boolean isRetry() {
    return number > 1;
  }

  /** The same attempt with an id that depends on the request. So a client that uses an id twice does not lose its second call. */
  public Attempt about(String request) {
    return new Attempt(UUID.nameUUIDFromBytes(KeyBytes.of(call + request)), number);
  }
}
