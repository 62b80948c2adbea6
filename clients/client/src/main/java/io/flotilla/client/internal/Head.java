package io.flotilla.client.internal;

import java.util.Map;
import java.util.Optional;

/**
 * The head of a response.
 *
 * @param headers by their names in lower case. The lines of a repeated header are joined by commas
 */
record Head(int status, Map<String, String> headers) {
  Optional<String> header(String lowerCaseName) {
    return Optional.ofNullable(headers.get(lowerCaseName));
  }
}
