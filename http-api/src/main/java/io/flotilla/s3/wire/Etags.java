package io.flotilla.s3.wire;

/** Responses have ETags in quotes. Clients send them with or without. */
public final class Etags {
  private Etags() {}

  public static String quote(String etag) {
    return '"' + etag + '"';
  }

  public static String unquote(String text) {
    String etag = text.strip();
    return etag.length() >= 2 && etag.startsWith("\"") && etag.endsWith("\"") ? etag.substring(1, etag.length() - 1) : etag;
  }
}
