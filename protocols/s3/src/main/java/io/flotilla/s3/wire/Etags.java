package io.flotilla.s3.wire;

import io.flotilla.traffic.Refusal.Kind;
import java.util.Arrays;
import java.util.List;

/** Responses have ETags in quotes. Clients send them with or without. */
public final class Etags {
  private static final int MAX_LISTED = 100;

  private Etags() {}

  public static String quote(String etag) {
    return '"' + etag + '"';
  }

  /** The ETags of a condition, which has commas between them. */
  public static List<String> listOf(String text) {
    String[] etags = text.split(",", MAX_LISTED + 1);
    if (etags.length > MAX_LISTED) {
      throw S3Error.INVALID_ARGUMENT.because("A condition may have at most " + MAX_LISTED + " ETags").with("ArgumentName", "ETag")
          .as(Kind.LIMIT);
    }
    return Arrays.stream(etags).map(Etags::unquote).toList();
  }

  public static String unquote(String text) {
    String etag = text.strip();
    return etag.length() >= 2 && etag.startsWith("\"") && etag.endsWith("\"") ? etag.substring(1, etag.length() - 1) : etag;
  }
}
