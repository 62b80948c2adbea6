package io.flotilla.tls;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;

/** Checks the other side's certificate, and reports a refusal. The JDK would only end the handshake. */
final class PeerTrust extends X509ExtendedTrustManager {
  private static final Integer DNS_NAME = 2;

  /** The JDK's check of a chain. */
  private interface Signatures {
    void check() throws CertificateException;
  }

  private final X509ExtendedTrustManager authorities;
  private final Set<String> names;
  private final Refusals refusals;

  private PeerTrust(X509ExtendedTrustManager authorities, Set<String> names, Refusals refusals) {
    this.authorities = authorities;
    this.names = names;
    this.refusals = refusals;
  }

  /** A certificate must also have one of the DNS {@code names}, unless there are none. */
  static TrustManager[] around(TrustManager[] ofJdk, Set<String> names, Refusals refusals) {
    return new TrustManager[] {new PeerTrust((X509ExtendedTrustManager) ofJdk[0], names, refusals)};
  }

  /** Leaves out {@code localhost}, which many unrelated certificates have. */
  static Set<String> namesOf(X509Certificate certificate) throws CertificateException {
    return Stream.ofNullable(certificate.getSubjectAlternativeNames()).flatMap(Collection::stream)
        .filter(name -> DNS_NAME.equals(name.getFirst())).map(name -> name.get(1).toString())
        .filter(name -> !name.equals("localhost")).collect(Collectors.toSet());
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    check(chain, "", () -> authorities.checkClientTrusted(chain, type));
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
    check(chain, hostOf(socket), () -> authorities.checkClientTrusted(chain, type, socket));
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
    check(chain, hostOf(engine), () -> authorities.checkClientTrusted(chain, type, engine));
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    check(chain, "", () -> authorities.checkServerTrusted(chain, type));
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
    check(chain, hostOf(socket), () -> authorities.checkServerTrusted(chain, type, socket));
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
    check(chain, hostOf(engine), () -> authorities.checkServerTrusted(chain, type, engine));
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return authorities.getAcceptedIssuers();
  }

  private void check(X509Certificate[] chain, String host, Signatures signatures) throws CertificateException {
    try {
      signatures.check();
      checkName(chain[0]);
    } catch (CertificateException refused) {
      refusals.report(host, chain[0].getSubjectX500Principal().toString(), reasonOf(chain, refused));
      throw new RefusedCertificateException(refused);
    }
  }

  private void checkName(X509Certificate other) throws CertificateException {
    if (!names.isEmpty() && Collections.disjoint(names, namesOf(other))) {
      throw new CertificateException("%s is not a node: its certificate must have one of the DNS names %s"
          .formatted(other.getSubjectX500Principal(), names));
    }
  }

  /** The JDK's message about an expired certificate has neither its name nor the date. */
  private static String reasonOf(X509Certificate[] chain, CertificateException refused) {
    return Arrays.stream(chain).flatMap(certificate -> CertificateExpiry.troubleOf(certificate, Instant.now()).stream())
        .filter(CertificateExpiry.Trouble::isInvalid).map(CertificateExpiry.Trouble::text)
        .findFirst().orElse(String.valueOf(refused.getMessage()));
  }

  private static String hostOf(Socket socket) {
    return socket.getInetAddress().getHostAddress();
  }

  private static String hostOf(SSLEngine engine) {
    return Objects.requireNonNullElse(engine.getPeerHost(), "");
  }
}
