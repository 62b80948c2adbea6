package io.flotilla.client.internal;

import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A node's answer to one request, or to one line of a pipeline. */
public record Answer(int status, JsonObject body) {
  private static final Pattern NUMBER = Pattern.compile("(?:W/)?\"?([0-9]{1,18})\"?");

  /** The answer to a read of one key becomes the same object as in a pipeline. A body that is not JSON has no fields. */
  static Answer of(Head head, byte[] body, int length) {
    int status = head.status();
    try {
      Optional<String> version = head.header("flotilla-version").filter(any -> status == 200);
      if (version.isPresent() && head.header("etag").isEmpty()) {
        // A register has no revision. Its field has another name, so that a key without a revision stays malformed.
        return new Answer(status, new JsonObject(Map.of("content", Arrays.copyOf(body, length), "version", numberIn(version.get()))));
      }
      return new Answer(status, version.isEmpty() ? JsonObject.parse(body, 0, length) : new JsonObject(Map.of(
          "value", Arrays.copyOf(body, length),
          "cacheable", head.header("flotilla-cacheable").equals(Optional.of("true")),
          "version", numberIn(version.get()),
          "revision", numberIn(head.header("etag").orElseThrow()))));
    } catch (MalformedAnswerException e) {
      return new Answer(status, new JsonObject(Map.of()));
    }
  }

  /** For an error that another transport has received. */
  public static Answer ofError(int status, byte[] body) {
    try {
      return new Answer(status, JsonObject.parse(body, 0, body.length));
    } catch (MalformedAnswerException e) {
      return new Answer(status, new JsonObject(Map.of()));
    }
  }

  private static long numberIn(String header) {
    Matcher number = NUMBER.matcher(header);
    if (!number.matches()) {
      throw new MalformedAnswerException("a header is not a number");
    }
    return Long.parseLong(number.group(1));
  }

  boolean isSuccess() {
    return status >= 200 && status < 300;
  }

  /** Whether this is a node's own error. A proxy's error page has no outcome. */
  public boolean isProblem() {
    return body.has("outcome");
  }

  /** Whether a proxy has refused the body, the target or the headers for their size. No node has the whole request then. */
  boolean isTooLargeForProxy() {
    return (status == 413 || status == 414 || status == 431) && !isProblem();
  }

  /** After many wrong tokens, a node responds with 429 instead of 401. */
  boolean refusesToken() {
    return status == 401 || (status == 429 && isProblem());
  }

  /** Whether this copy of the request was certainly not applied. A proxy's other statuses prove nothing. */
  public boolean isRefusal() {
    return status >= 400 && (text("outcome").equals("not-applied") || isTooLargeForProxy());
  }

  /**
   * Whether no other copy of the write can be applied either. The store keeps these refusals in the session. Others, such
   * as 403 or an {@code add} during an upgrade, are made before the session is looked at.
   */
  public boolean coversAllCopies() {
    return (status == 412 || status == 404) && !lacksRoute() && !lacksTable();
  }

  /** Whether the node has refused a write because of a full quota. */
  public boolean exceedsQuota() {
    return text("type").equals("urn:flotilla:problem:quota-exceeded");
  }

  /** Whether the node lacks the route. Such a 404 says nothing about a key or a lease. */
  public boolean lacksRoute() {
    return status == 404 && text("missing").equals("route");
  }

  /** Whether the table is unknown. Such a 404 says nothing about a row. */
  public boolean lacksTable() {
    return status == 404 && text("missing").equals("table");
  }

  /** The status and the node's explanation, for people. */
  String describe() {
    String detail = text("detail");
    if (!detail.isEmpty()) {
      return detail;
    } else if (isTooLargeForProxy()) {
      return "status " + status + ": the request is too large for a proxy in front of the node";
    }
    return "status " + status + (isProblem() ? " without an explanation" : ", not from Flotilla but probably from a proxy");
  }

  private String text(String name) {
    try {
      return body.string(name);
    } catch (MalformedAnswerException e) {
      return "";
    }
  }
}
