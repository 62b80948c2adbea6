package io.flotilla.tls;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.X509TrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Trusts a certificate only if an authority has signed it, and it has one of these DNS names. */
record NodeTrust(X509TrustManager authorities, Set<String> names) implements X509TrustManager {
  private static final Logger LOG = LoggerFactory.getLogger(NodeTrust.class);
  private static final Integer DNS_NAME = 2;

  /** The JDK's check of a chain. */
  private interface Signatures {
    void check() throws CertificateException;
  }

  /** Leaves out {@code localhost}, which many unrelated certificates have. */
  static Set<String> namesOf(X509Certificate certificate) throws CertificateException {
    return Stream.ofNullable(certificate.getSubjectAlternativeNames()).flatMap(Collection::stream).filter(name -> DNS_NAME.equals(name.getFirst()))
        .map(name -> name.get(1).toString()).filter(name -> !name.equals("localhost")).collect(Collectors.toSet());
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    check(chain, () -> authorities.checkClientTrusted(chain, type));
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    check(chain, () -> authorities.checkServerTrusted(chain, type));
  }

  /** Logs a refusal, because remoting only closes the connection. */
  private void check(X509Certificate[] chain, Signatures signatures) throws CertificateException {
    try {
      signatures.check();
      checkName(chain[0]);
    } catch (CertificateException refused) {
      LOG.warn("Refused a connection with {}: {}", chain[0].getSubjectX500Principal(), Arrays.stream(chain)
          .flatMap(certificate -> CertificateExpiry.troubleOf(certificate, Instant.now()).stream()).filter(CertificateExpiry.Trouble::isInvalid)
          .map(CertificateExpiry.Trouble::text).findFirst().orElse(refused.getMessage()));
      throw refused;
    }
  }

  private void checkName(X509Certificate other) throws CertificateException {
    if (Collections.disjoint(names, namesOf(other))) {
      throw new CertificateException("%s is not a node: its certificate must have one of the DNS names %s".formatted(other.getSubjectX500Principal(), names));
    }
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return authorities.getAcceptedIssuers();
  }
}
