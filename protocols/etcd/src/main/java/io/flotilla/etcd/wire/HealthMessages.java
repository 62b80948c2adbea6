package io.flotilla.etcd.wire;

/** The messages of gRPC's own service Health. */
public final class HealthMessages {
  private HealthMessages() {}

  public enum ServingStatus { UNKNOWN, SERVING, NOT_SERVING, SERVICE_UNKNOWN }

  /** An empty name stands for the whole server. */
  public record HealthCheckRequest(@Field(1) String service) implements Request {}

  public record HealthCheckResponse(@Field(1) ServingStatus status) {}
}
