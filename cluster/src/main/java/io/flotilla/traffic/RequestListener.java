package io.flotilla.traffic;

/** Receives the requests of a port. It is called on any thread, and does not block. */
@FunctionalInterface
public interface RequestListener {
  RequestListener NONE = _ -> { };

  void onServed(ServedRequest request);

  /** A refused request is also reported as served, unless the port has refused its whole connection. */
  default void onRefused(Refusal refusal) {}
}
