package io.flotilla.etcd.wire;

/** Ends a call with an error. It has no stack trace, because it is not a bug. */
public final class EtcdException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient EtcdError error;

  EtcdException(EtcdError error) {
    super(error.message(), null, false, false);
    this.error = error;
  }

  public EtcdError error() {
    return error;
  }
}
