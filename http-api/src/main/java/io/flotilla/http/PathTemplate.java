package io.flotilla.http;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The paths of a route, such as {@code /v1/groups/{group}}. A parameter stands for one segment. One parameter may end with
 * three dots, as in {@code /v1/kv/{key...}}, and then stands for one or more segments with their slashes.
 */
public final class PathTemplate {
  private static final Pattern SEGMENT = Pattern.compile("[a-z0-9.-]*|\\{[a-z]+(\\.\\.\\.)?}");
  private static final String DOTS = "...";
  private static final int NONE = -1;

  /** Without the dots. */
  private final List<String> segments;
  /** The position of the parameter with dots. */
  private final int rest;
  private final String text;
  private final List<String> parameters;

  private PathTemplate(List<String> segments, int rest) {
    this.segments = segments;
    this.rest = rest;
    this.text = "/" + String.join("/", segments);
    this.parameters = segments.stream().filter(PathTemplate::isParameter)
        .map(segment -> segment.substring(1, segment.length() - 1)).toList();
  }

  /** Throws an {@link IllegalArgumentException} if the template is malformed. */
  public static PathTemplate of(String template) {
    List<String> given = template.startsWith("/") ? List.of(template.substring(1).split("/", -1)) : List.of();
    int[] rests = IntStream.range(0, given.size()).filter(i -> given.get(i).endsWith(DOTS + "}")).toArray();
    if (given.isEmpty() || rests.length > 1 || !given.stream().allMatch(SEGMENT.asMatchPredicate())) {
      throw new IllegalArgumentException("%s: must be a path of lower-case words, {parameters} and at most one {rest...}"
          .formatted(template));
    }
    return new PathTemplate(given.stream().map(segment -> segment.replace(DOTS + "}", "}")).toList(),
        rests.length == 0 ? NONE : rests[0]);
  }

  public boolean matches(List<String> path) {
    if (!fits(path.size())) {
      return false;
    }
    for (int i = 0; i < path.size(); i++) {
      String segment = segmentAt(i, path.size());
      if (!isParameter(segment) && !segment.equals(path.get(i))) {
        return false;
      }
    }
    return true;
  }

  private boolean fits(int length) {
    return rest == NONE ? length == segments.size() : length >= segments.size();
  }

  /** The template's segment for this position in a path of this length. */
  private String segmentAt(int position, int length) {
    return segments.get(rest == NONE || position <= rest ? position : Math.max(rest, position - (length - segments.size())));
  }

  private static boolean isParameter(String segment) {
    return segment.startsWith("{");
  }

  /** The names of the parameters. */
  List<String> parameters() {
    return parameters;
  }

  /** The part of a matching path that the parameter stands for, still percent-encoded. */
  String valueIn(List<String> path, String parameter) {
    int position = segments.indexOf("{" + parameter + "}");
    if (position < 0) {
      throw new IllegalArgumentException("%s has no parameter %s".formatted(text, parameter));
    }
    int extra = path.size() - segments.size();
    if (position == rest && extra > 0) {
      return String.join("/", path.subList(position, position + extra + 1));
    }
    return path.get(position > rest ? position + extra : position);
  }

  /** Whether a word follows the parameter with dots. That word could also be the end of the parameter's value. */
  public boolean hasSuffix() {
    return rest != NONE && rest < segments.size() - 1;
  }

  /** The number of segments that are not parameters. Of two templates that match a path, the one with more of them wins. */
  public long words() {
    return segments.stream().filter(segment -> !isParameter(segment)).count();
  }

  /** Whether some path matches both templates, and it is not the case that just one of them has further words there. */
  public boolean conflictsWith(PathTemplate other) {
    return IntStream.rangeClosed(1, segments.size() + other.segments.size())
        .anyMatch(length -> fits(length) && other.fits(length) && conflictsAt(length, other));
  }

  private boolean conflictsAt(int length, PathTemplate other) {
    boolean isNarrower = false;
    boolean isWider = false;
    for (int i = 0; i < length; i++) {
      String own = segmentAt(i, length);
      String others = other.segmentAt(i, length);
      if (!isParameter(own) && !isParameter(others) && !own.equals(others)) {
        return false;
      }
      isNarrower |= !isParameter(own) && isParameter(others);
      isWider |= isParameter(own) && !isParameter(others);
    }
    return isNarrower == isWider;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof PathTemplate template && text.equals(template.text) && rest == template.rest;
  }

  @Override
  public int hashCode() {
    return text.hashCode();
  }

  /** The form for messages and metrics, without the dots. */
  @Override
  public String toString() {
    return text;
  }
}
