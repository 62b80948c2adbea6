package io.flotilla.s3;

import io.flotilla.files.namespace.Stamp;
import io.flotilla.s3.wire.S3Error;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

/** Reads the headers that make a retry safe: a session with a number, or AWS's token, which is a session of one call. */
final class Stamps {
  static final String SESSION = "flotilla-session";
  static final String SEQUENCE = "flotilla-sequence";
  static final String TOKEN = "x-amz-client-token";

  private static final Pattern UUID_TEXT = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
  private static final Pattern TOKEN_TEXT = Pattern.compile("[!-~]{1,64}");
  private static final Pattern NUMBER_TEXT = Pattern.compile("[0-9]{1,19}");

  private Stamps() {}

  static Optional<Stamp> of(S3Request request) {
    Optional<String> session = request.headers().get(SESSION);
    Optional<String> sequence = request.headers().get(SEQUENCE);
    Optional<String> token = request.headers().get(TOKEN);
    if (session.isPresent() != sequence.isPresent() || (session.isPresent() && token.isPresent())) {
      throw S3Error.INVALID_ARGUMENT.because("Flotilla-Session and Flotilla-Sequence must be sent together, and without " + TOKEN)
          .with("ArgumentName", SESSION);
    }
    String caller = request.access().caller();
    return session.map(text -> new Stamp(ownedBy(caller, sessionOf(text)), numberOf(sequence.orElseThrow())))
        .or(() -> token.map(text -> new Stamp(ownedBy(caller, tokenOf(text)), 0)));
  }

  /** Each name has its own sessions. Otherwise a client could fetch the stored replies of another, or block its calls. */
  private static UUID ownedBy(String caller, String chosen) {
    return UUID.nameUUIDFromBytes((chosen + " " + caller).getBytes(StandardCharsets.UTF_8));
  }

  static String sessionOf(String text) {
    if (!UUID_TEXT.matcher(text).matches()) {
      throw S3Error.INVALID_ARGUMENT.forValue(SESSION, text, "a UUID such as 123e4567-e89b-12d3-a456-426614174000");
    }
    return "session " + UUID.fromString(text);
  }

  private static String tokenOf(String text) {
    if (!TOKEN_TEXT.matcher(text).matches()) {
      throw S3Error.INVALID_ARGUMENT.forValue(TOKEN, text, "1 to 64 visible ASCII characters");
    }
    return "token " + text;
  }

  static long numberOf(String text) {
    long number = NUMBER_TEXT.matcher(text).matches() ? Long.parseUnsignedLong(text) : -1;
    if (number < 0) {
      throw S3Error.INVALID_ARGUMENT.forValue(SEQUENCE, text, "a whole number from 0 to " + Long.MAX_VALUE);
    }
    return number;
  }
}
