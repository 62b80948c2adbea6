package io.flotilla.tls;

import java.security.cert.CertificateException;

/** The cause of a failed handshake that {@link Refusals} has already reported. */
public final class RefusedCertificateException extends CertificateException {
  private static final long serialVersionUID = 1;

  /** Keeps the direct cause, by which the JDK chooses the alert for the other side. */
  RefusedCertificateException(CertificateException refused) {
    super(refused.getMessage(), refused.getCause());
  }
}
