package io.flotilla.s3;

import io.flotilla.files.namespace.Attempt;
import io.flotilla.files.namespace.Stamp;
import io.flotilla.s3.wire.S3Error;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the headers that make a retry safe: a session with a number, or AWS's token, which is a session of one call. */
final class Stamps {
  static final String SESSION = "flotilla-session";
  static final String SEQUENCE = "flotilla-sequence";
  static final String TOKEN = "x-amz-client-token";

  private static final Pattern UUID_TEXT = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
  private static final Pattern TOKEN_TEXT = Pattern.compile("[!-~]{1,64}");
  private static final Pattern NUMBER_TEXT = Pattern.compile("[0-9]{1,19}");
  private static final Pattern ATTEMPT_TEXT = Pattern.compile("\\battempt=([1-9][0-9]{0,8})");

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

  /** AWS's SDKs give all attempts at a call one id, and count them. */
  static Optional<Attempt> attemptOf(S3Request request) {
    return request.headers().get("amz-sdk-invocation-id").map(id ->
        new Attempt(ownedBy(request.access().caller(), "call " + id), attemptIn(request.headers().get("amz-sdk-request").orElse(""))));
  }

  /** The text is such as {@code attempt=2; max=3}. Without a number, it is the first attempt. */
  static int attemptIn(String text) {
    Matcher number = ATTEMPT_TEXT.matcher(text);
    return number.find() ? Integer.parseInt(number.group(1)) : 1;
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
