package io.flotilla.client;

import java.io.ByteArrayInputStream;
import java.io.IOException;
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

  static SSLContext of(Path file) {
    try {
      KeyStore authorities = KeyStore.getInstance(KeyStore.getDefaultType());
      authorities.load(null, null);
      for (byte[] encoded : certificatesIn(file)) {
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
  private static List<byte[]> certificatesIn(Path file) throws IOException {
    byte[] content;
    try (var input = Files.newInputStream(file)) {
      content = input.readNBytes(MAX_FILE_BYTES);
    }
    String text = new String(content, StandardCharsets.ISO_8859_1).replace("\0", ""); // UTF-16 has a zero in each character.
    List<byte[]> found = PEM.matcher(text).results().map(block -> Base64.getMimeDecoder().decode(block.group(1))).toList();
    return found.isEmpty() ? List.of(content) : found;
  }
}
