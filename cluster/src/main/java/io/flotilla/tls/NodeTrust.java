package io.flotilla.tls;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.Collections;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.X509TrustManager;

/** Trusts a certificate only if an authority has signed it, and it has one of these DNS names. */
record NodeTrust(X509TrustManager authorities, Set<String> names) implements X509TrustManager {
  private static final Integer DNS_NAME = 2;

  /** Leaves out {@code localhost}, which many unrelated certificates have. */
  static Set<String> namesOf(X509Certificate certificate) throws CertificateException {
    return Stream.ofNullable(certificate.getSubjectAlternativeNames()).flatMap(Collection::stream).filter(name -> DNS_NAME.equals(name.getFirst()))
        .map(name -> name.get(1).toString()).filter(name -> !name.equals("localhost")).collect(Collectors.toSet());
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    authorities.checkClientTrusted(chain, type);
    checkName(chain[0]);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    authorities.checkServerTrusted(chain, type);
    checkName(chain[0]);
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
