package io.flotilla.client.internal;

/** Receives what the user's listener must learn. By default it does nothing. Thread-safe, and throws nothing. */
public interface Reporter {
  Reporter NONE = new Reporter() {};

  /** The report of one call. It ignores everything after its first end. */
  interface Report {
    Report NONE = new Report() {};

    default void retry() {}

    /** The failure is null after a success. */
    default void end(Throwable failure) {}

    default void cancel() {}
  }

  default Report begin(String operation) {
    return Report.NONE;
  }

  default void leaseLost(String id, String reason) {}
}
