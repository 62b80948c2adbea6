package io.flotilla.tls;

import java.io.IOException;
import java.net.InetAddress;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Provides the TLS context for new connections, and reads PEM files again when they change. Thread-safe. */
public final class TlsFiles {
  /** The only byte that a server encrypts if TLS is only for the handshake. Its client sends nothing until it has read this. */
  public static final int END_OF_TLS = 1;
  /** An engine without a port keeps the host only as a label. */
  static final int NO_PORT = -1;

  private static final Logger LOG = LoggerFactory.getLogger(TlsFiles.class);
  /** New connections look at the files at most this often. */
  private static final Duration LOOK_INTERVAL = Duration.ofSeconds(1);
  private static final char[] NO_PASSWORD = new char[0];

  private record Contents(Pem certificate, Pem key, Pem authorities) {}

  private final TlsSettings settings;
  private final Refusals refusals;
  private Contents contents;
  private SSLContext context;
  private List<X509Certificate> chain;
  private boolean isLocal;
  private long lookedNanos = System.nanoTime();

  /** Throws an {@link IllegalArgumentException} that names the file if one cannot be used. */
  public TlsFiles(TlsSettings settings) {
    this.settings = settings;
    refusals = new Refusals(settings.block());
    contents = read();
    use();
  }

  private void use() {
    context = build();
    chain = settings.keyStores().map(KeyStores::chain).orElseGet(this::chainOfPem);
    isLocal = settings.keyStores().isEmpty() && !chain.isEmpty() && isLocal(chain.getFirst());
  }

  private static boolean isLocal(X509Certificate certificate) {
    return certificate.getSubjectX500Principal().equals(LocalCertificate.NAME);
  }

  /**
   * Whether a connection to this address uses TLS only to prove who both sides are, and then continues without it. Only root can
   * read or alter the packets of loopback, and encryption would cost a local cluster much of its rate. Any other certificate than
   * the {@link LocalCertificate} always encrypts, because its loopback may be the end of a tunnel.
   */
  public synchronized boolean isHandshakeOnly(InetAddress peer) {
    return isLocal && peer.isLoopbackAddress();
  }

  /** The own certificate, followed by those of its authorities as far as they are known. Empty without a certificate. */
  synchronized List<X509Certificate> chain() {
    var _ = context();
    return chain;
  }

  /** A bundle may have many authorities, and a renewed one beside the former. Only the newest issuer counts. */
  private List<X509Certificate> chainOfPem() {
    if (settings.certificate().isEmpty()) {
      return List.of();
    }
    List<X509Certificate> own = contents.certificate.certificates();
    Stream<X509Certificate> trusted = settings.authorities().isEmpty() ? Stream.empty() : contents.authorities.certificates().stream();
    return Stream.concat(own.stream(), trusted.filter(authority -> authority.getSubjectX500Principal().equals(own.getLast().getIssuerX500Principal()))
        .max(Comparator.comparing(authority -> authority.getNotAfter().toInstant())).stream()).toList();
  }

  /** If changed files cannot be used, the former ones stay in use. So key and certificate need not be replaced in one step. */
  public synchronized SSLContext context() {
    if (System.nanoTime() - lookedNanos > LOOK_INTERVAL.toNanos()) {
      lookedNanos = System.nanoTime();
      try {
        Contents former = contents;
        contents = read();
        if (!contents.equals(former)) {
          use();
          LOG.info("New connections use the changed files of {}", settings.certificate());
        }
      } catch (IllegalArgumentException unusable) {
        LOG.error("The former certificate stays in use: {}", unusable.getMessage());
      }
    }
    return context;
  }

  /** The engine for a connection that this host has opened. The log names the host if its certificate is refused. */
  public SSLEngine serverEngineFor(String peerHost) {
    SSLEngine engine = context().createSSLEngine(peerHost, NO_PORT);
    engine.setUseClientMode(false);
    return engine;
  }

  private Contents read() {
    return new Contents(Pem.read(settings.certificate()), Pem.read(settings.key()), Pem.read(settings.authorities()));
  }

  private SSLContext build() {
    try {
      if (settings.keyStores().isPresent()) {
        return settings.keyStores().get().context(refusals);
      }
      SSLContext built = SSLContext.getInstance("TLS");
      built.init(settings.key().isEmpty() ? null : keys(), settings.authorities().isEmpty() ? null : trust(), null);
      return built;
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalArgumentException("%s cannot be used: %s".formatted(settings.certificate(), e.getMessage()), e);
    }
  }

  private KeyManager[] keys() throws GeneralSecurityException, IOException {
    List<X509Certificate> chain = contents.certificate.certificates();
    KeyStore store = emptyStore();
    store.setKeyEntry("own", contents.key.keyOf(chain.getFirst()), NO_PASSWORD, chain.toArray(X509Certificate[]::new));
    KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    factory.init(store, NO_PASSWORD);
    return factory.getKeyManagers();
  }

  private TrustManager[] trust() throws GeneralSecurityException, IOException {
    KeyStore store = emptyStore();
    for (X509Certificate authority : contents.authorities.certificates()) {
      store.setCertificateEntry(Integer.toString(store.size()), authority);
    }
    TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    factory.init(store);
    if (settings.block().isEmpty()) { // A command reports the failure of its own connection.
      return factory.getTrustManagers();
    }
    return PeerTrust.around(factory.getTrustManagers(), settings.trustsOnlyNodes() ? nodeNames() : Set.of(), refusals);
  }

  private Set<String> nodeNames() throws GeneralSecurityException {
    Set<String> names = PeerTrust.namesOf(contents.certificate.certificates().getFirst());
    if (names.isEmpty()) {
      throw new GeneralSecurityException("it must have a DNS name that all nodes share, such as flotilla-node");
    }
    if (settings.peerName().isEmpty()) {
      return names;
    }
    if (!names.contains(settings.peerName())) {
      throw new GeneralSecurityException("%s.peer-name = %s: must be one of its DNS names %s"
          .formatted(settings.block(), settings.peerName(), names));
    }
    return Set.of(settings.peerName());
  }

  /** It stays in memory. The default type would spend time on encrypting the key. */
  private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance("JKS");
    store.load(null, null);
    return store;
  }
}
