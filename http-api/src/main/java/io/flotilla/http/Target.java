package io.flotilla.http;

import java.util.ArrayList;
import java.util.List;

/**
 * The path and query of a request, exactly as received. The path is split before it is decoded. Otherwise
 * {@code a%2Fb} would look like {@code a/b}.
 *
 * @param segments of the path, still percent-encoded; {@code /v1/kv/} has an empty third segment
 * @param query still percent-encoded, without the question mark
 */
public record Target(List<String> segments, String query) {

  /** Reads origin form ({@code /path?query}) and absolute form ({@code http://host/path?query}), RFC 9112 §3.2. */
  public static Target parse(String raw) {
    int pathStart = raw.startsWith("/") ? 0 : pathStartOfAbsolute(raw);
    int question = raw.indexOf('?', pathStart);
    int pathEnd = question < 0 ? raw.length() : question;
    return new Target(split(raw, pathStart, pathEnd), question < 0 ? "" : raw.substring(question + 1));
  }

  private static int pathStartOfAbsolute(String raw) {
    int authority = raw.indexOf("://");
    int path = authority < 0 ? -1 : raw.indexOf('/', authority + 3);
    return path < 0 ? raw.length() : path;
  }

  private static List<String> split(String raw, int pathStart, int pathEnd) {
    List<String> segments = new ArrayList<>(4);
    int from = pathStart + 1;
    while (from <= pathEnd) {
      int slash = raw.indexOf('/', from);
      int to = slash < 0 || slash > pathEnd ? pathEnd : slash;
      segments.add(raw.substring(from, to));
      from = to + 1;
    }
    return segments;
  }
}
