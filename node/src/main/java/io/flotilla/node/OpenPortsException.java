package io.flotilla.node;

/** A node has access control, but every account of its machine could bypass that through the ports between the nodes. */
public final class OpenPortsException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  OpenPortsException() {
    super("access control needs flotilla.remoting.tls, because the ports between the nodes would admit every account of this machine. "
        + "See docs/access.md for a certificate. To accept the risk, set both flotilla.access = on and flotilla.insecure = on");
  }
}
