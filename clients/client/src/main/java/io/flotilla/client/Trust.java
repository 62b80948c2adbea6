package io.flotilla.client;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Makes a TLS context that trusts the certificates in a file. */
final class Trust {
  private static final int MAX_FILE_BYTES = 4 << 20;
  private static final Pattern PEM = Pattern.compile("-----BEGIN CERTIFICATE-----([^-]*)-----END CERTIFICATE-----");

  private Trust() {}

  private interface Source {
    InputStream open() throws IOException;
  }

  static SSLContext of(Path file) {
    return of(file.toString(), () -> Files.newInputStream(file));
  }

  static SSLContext of(URL resource) {
    return of(resource.toString(), resource::openStream);
  }

  private static SSLContext of(String file, Source source) {
    try {
      KeyStore authorities = KeyStore.getInstance(KeyStore.getDefaultType());
      authorities.load(null, null);
      for (byte[] encoded : certificatesIn(source)) {
        authorities.setCertificateEntry("authority-" + authorities.size(),
            CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(encoded)));
      }
      TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trust.init(authorities);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, trust.getTrustManagers(), null);
      return context;
    } catch (IOException e) {
      throw new IllegalArgumentException(file + ": cannot be read: " + e, e);
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw new IllegalArgumentException(file + ": must contain certificates in the format PEM or DER", e);
    }
  }

  /** Ignores everything around the certificates, such as a key, comments, and a byte order mark. */
  private static List<byte[]> certificatesIn(Source source) throws IOException {
    byte[] content;
    try (InputStream input = source.open()) {
      content = input.readNBytes(MAX_FILE_BYTES);
    }
    String text = new String(content, StandardCharsets.ISO_8859_1).replace("\0", ""); // UTF-16 has a zero in each character.
    List<byte[]> found = PEM.matcher(text).results().map(block -> Base64.getMimeDecoder().decode(block.group(1))).toList();
    return found.isEmpty() ? List.of(content) : found;
  }
}
