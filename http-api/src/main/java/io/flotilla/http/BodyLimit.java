package io.flotilla.http;

/**
 * The largest body of a request.
 *
 * @param what names the body in error messages
 * @param setting empty if the limit is fixed
 */
public record BodyLimit(String what, long maxBytes, String setting) {
  public static BodyLimit ofValue(String what, HttpSettings settings) {
    return new BodyLimit(what, settings.maxValueBytes(), HttpSettings.MAX_VALUE_SIZE);
  }

  public static BodyLimit ofBatch(HttpSettings settings) {
    return new BodyLimit("body", settings.maxBatchBytes(), HttpSettings.MAX_BATCH_SIZE);
  }

  /** {@code excess} says how the body exceeds the limit. */
  RefusedException refused(String excess) {
    return Problem.of(Problem.Kind.TOO_LARGE, what + ": " + excess).dueToLimit(setting).refused();
  }
}
