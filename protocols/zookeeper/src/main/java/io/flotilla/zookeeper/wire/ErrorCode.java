package io.flotilla.zookeeper.wire;

/** The codes in the header of an answer, with the names of ZooKeeper's {@code KeeperException.Code}. */
public enum ErrorCode {
  OK(0), RUNTIME_INCONSISTENCY(-2), MARSHALLING_ERROR(-5), UNIMPLEMENTED(-6), BAD_ARGUMENTS(-8), NO_NODE(-101), NO_AUTH(-102),
  BAD_VERSION(-103), NO_CHILDREN_FOR_EPHEMERALS(-108), NODE_EXISTS(-110), NOT_EMPTY(-111), INVALID_ACL(-114), AUTH_FAILED(-115),
  NO_WATCHER(-121), RECONFIG_DISABLED(-123), SESSION_CLOSED_REQUIRE_SASL_AUTH(-124), QUOTA_EXCEEDED(-125);

  private static final int SYSTEM_ERROR = -1;

  private final int number;

  ErrorCode(int number) {
    this.number = number;
  }

  public int number() {
    return number;
  }

  /**
   * The nearest number that clients of ZooKeeper 3.4 know. With another one, kazoo 2.8 loses its thread and hangs. Only
   * a newer client can get {@link #NO_WATCHER}.
   */
  public int legacyNumber() {
    return switch (this) {
      case QUOTA_EXCEEDED -> SYSTEM_ERROR;
      case SESSION_CLOSED_REQUIRE_SASL_AUTH -> AUTH_FAILED.number;
      case RECONFIG_DISABLED -> UNIMPLEMENTED.number;
      default -> number;
    };
  }
}
