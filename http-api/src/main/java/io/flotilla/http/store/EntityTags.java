package io.flotilla.http.store;

import io.flotilla.http.Problem;
import io.flotilla.http.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The value of {@code If-Match} or {@code If-None-Match} (RFC 9110 §13.1). The entity tag of a key is its revision.
 *
 * @param isAny the value is {@code *}
 * @param revisions without the tags that are no revision, because those match nothing
 */
public record EntityTags(boolean isAny, List<Long> revisions) {
  private static final Pattern NEXT = Pattern.compile("\\G[\\s,]*(W/)?\"([^\"\\s]*)\"\\s*(?:,[\\s,]*|$)");
  private static final Pattern REVISION = Pattern.compile("\\d{1,18}");

  /** A weak tag never matches for {@code If-Match}. */
  static Optional<EntityTags> ifMatch(Request request) {
    return header(request, "If-Match").map(text -> parse("If-Match", text, false));
  }

  static Optional<EntityTags> ifNoneMatch(Request request) {
    return header(request, "If-None-Match").map(text -> parse("If-None-Match", text, true));
  }

  /** A read ignores a malformed header, because the whole value does no harm. */
  static Optional<EntityTags> ifMatchOfRead(Request request) {
    return header(request, "If-Match").flatMap(text -> tryParse(text, false));
  }

  static Optional<EntityTags> ifNoneMatchOfRead(Request request) {
    return header(request, "If-None-Match").flatMap(text -> tryParse(text, true));
  }

  /** Several lines of the header are one list. */
  private static Optional<String> header(Request request, String name) {
    List<String> lines = request.headers(name);
    return lines.isEmpty() ? Optional.empty() : Optional.of(String.join(",", lines));
  }

  public static EntityTags parse(String name, String text, boolean acceptsWeak) {
    return tryParse(text, acceptsWeak).orElseThrow(() -> Problem.badRequest(
        "header %s: must be *, or ETags from earlier responses, each a revision in double quotes, not %s".formatted(name, text)).refused());
  }

  private static Optional<EntityTags> tryParse(String text, boolean acceptsWeak) {
    if (text.equals("*")) {
      return Optional.of(new EntityTags(true, List.of()));
    }
    List<Long> revisions = new ArrayList<>();
    int end = 0;
    for (Matcher tag = NEXT.matcher(text); tag.find(); end = tag.end()) {
      if ((acceptsWeak || tag.group(1) == null) && REVISION.matcher(tag.group(2)).matches()) {
        revisions.add(Long.valueOf(tag.group(2)));
      }
    }
    return end == 0 || end < text.length() ? Optional.empty() : Optional.of(new EntityTags(false, revisions));
  }

  /** For a key that exists. */
  boolean match(long revision) {
    return isAny || revisions.contains(revision);
  }
}
