package io.flotilla.cluster;

/** A node's id and the address of its actor system. */
public record Contact(String id, String host, int port) {
  private static final String UNKNOWN_HOST = "unknown.invalid";
  private static final int UNKNOWN_PORT = 7355;

  /** A node whose address is not known. The domain is reserved (RFC 2606), so no program of any version reaches a node there. */
  public static Contact unknown(String id) {
    return new Contact(id, UNKNOWN_HOST, UNKNOWN_PORT);
  }

  /** Whether this {@code host:port} is that of {@link #unknown}. */
  public static boolean isUnknown(String address) {
    return address.equals(unknown("").address());
  }

  /** As {@code host:port}. */
  public String address() {
    return host + ":" + port;
  }
}
