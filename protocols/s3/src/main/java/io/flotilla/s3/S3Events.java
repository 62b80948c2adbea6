package io.flotilla.s3;

/** What the S3 port reports for metrics. Implementations must be thread-safe, and must not block. */
@FunctionalInterface
public interface S3Events {
  /**
   * A request has ended.
   *
   * @param call one of some seventy names, such as {@code PutObject}, or {@code Unknown}. It is never the client's text
   * @param status of the response; 500 if the store failed after the response had begun
   */
  void onFinished(String call, int status, long durationNanos);
}
