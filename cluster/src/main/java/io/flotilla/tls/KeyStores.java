package io.flotilla.tls;

import io.flotilla.settings.SettingsReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/**
 * PKCS #12 files, as an alternative to PEM files. They are read once. The names in certificates are not checked.
 *
 * @param own has the private key and its certificate; empty: this side does not prove who it is
 * @param trusted has the trusted certificates; empty: those that the JDK trusts
 */
public record KeyStores(Optional<Store> own, Optional<Store> trusted) {
  private static final String KEY_STORE = "key-store";
  private static final String PASSWORD = "password";
  private static final String TRUST_STORE = "trust-store";
  private static final String TRUST_STORE_PASSWORD = "trust-store-password";
  private static final String PEKKO = "pekko.remote.artery.ssl.config-ssl-engine.";

  /** A file with its password. */
  public record Store(String path, String password) {
    private KeyStore open() throws GeneralSecurityException, IOException {
      try (InputStream in = Files.newInputStream(Path.of(path))) {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(in, password.toCharArray());
        return store;
      }
    }

    /** Leaves out the password. */
    @Override
    public String toString() {
      return path;
    }
  }

  /** Reads a block {@code tls}. A password or a trust store without a key store is refused, because TLS would be off. */
  static Optional<KeyStores> read(SettingsReader block, boolean betweenNodes) {
    Stream<String> keys = betweenNodes
        ? Stream.of(KEY_STORE, PASSWORD, TRUST_STORE, TRUST_STORE_PASSWORD)
        : Stream.of(KEY_STORE, PASSWORD);
    if (keys.allMatch(key -> block.anyText(key).isEmpty())) {
      return Optional.empty();
    }
    return Optional.of(new KeyStores(store(block, KEY_STORE, PASSWORD),
        betweenNodes ? store(block, TRUST_STORE, TRUST_STORE_PASSWORD) : Optional.empty()));
  }

  private static Optional<Store> store(SettingsReader block, String pathKey, String passwordKey) {
    return Optional.of(new Store(TlsSettings.absolute(block.text(pathKey)), block.anyText(passwordKey)));
  }

  KeyStores withoutKey() {
    return new KeyStores(Optional.empty(), trusted);
  }

  /** The settings for Pekko's own provider. So the operator's further settings for it, such as protocols, apply too. */
  Map<String, String> pekkoSettings() {
    return Map.of(
        PEKKO + "key-store", own.orElseThrow().path,
        PEKKO + "key-store-password", own.orElseThrow().password,
        PEKKO + "key-password", own.orElseThrow().password,
        PEKKO + "trust-store", trusted.orElseThrow().path,
        PEKKO + "trust-store-password", trusted.orElseThrow().password,
        PEKKO + "require-mutual-authentication", "on");
  }

  /** Throws an {@link IllegalArgumentException} that names the file if one cannot be used. */
  SSLContext context(Refusals refusals) throws GeneralSecurityException {
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(own.map(KeyStores::keys).orElse(null),
        trusted.map(file -> PeerTrust.around(trust(file), Set.of(), refusals)).orElse(null), null);
    return context;
  }

  /** The certificates of the own key. */
  List<X509Certificate> chain() {
    return own.map(KeyStores::chainIn).orElse(List.of());
  }

  private static List<X509Certificate> chainIn(Store file) {
    try {
      KeyStore store = file.open();
      List<X509Certificate> all = new ArrayList<>();
      for (String alias : Collections.list(store.aliases())) {
        Stream.ofNullable(store.getCertificateChain(alias)).flatMap(Arrays::stream).map(X509Certificate.class::cast).forEach(all::add);
      }
      return all;
    } catch (GeneralSecurityException | IOException e) {
      throw unusable(file, e);
    }
  }

  private static KeyManager[] keys(Store file) {
    try {
      KeyStore store = file.open();
      requirePrivateKey(store);
      KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      factory.init(store, file.password.toCharArray());
      return factory.getKeyManagers();
    } catch (GeneralSecurityException | IOException e) {
      throw unusable(file, e);
    }
  }

  private static void requirePrivateKey(KeyStore store) throws KeyStoreException {
    for (String alias : Collections.list(store.aliases())) {
      if (store.entryInstanceOf(alias, KeyStore.PrivateKeyEntry.class)) {
        return;
      }
    }
    throw new KeyStoreException("it has no private key");
  }

  private static TrustManager[] trust(Store file) {
    try {
      KeyStore store = file.open();
      if (store.size() == 0) {
        throw new KeyStoreException("it has no trusted certificate; 'keytool -importcert' adds one");
      }
      TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      factory.init(store);
      return factory.getTrustManagers();
    } catch (GeneralSecurityException | IOException e) {
      throw unusable(file, e);
    }
  }

  private static IllegalArgumentException unusable(Store file, Exception cause) {
    return new IllegalArgumentException(
        "%s: must be a PKCS #12 file that the configured password opens (%s)".formatted(file, cause), cause);
  }
}
