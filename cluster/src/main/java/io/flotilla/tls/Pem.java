package io.flotilla.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The content of a PEM file. All methods throw an {@link IllegalArgumentException} that names the file. */
record Pem(String path, String text) {
  private static final Pattern KEY = Pattern.compile("-----BEGIN PRIVATE KEY-----([^-]+)-----END PRIVATE KEY-----");

  static Pem read(String path) {
    try {
      return new Pem(path, path.isEmpty() ? "" : Files.readString(Path.of(path), StandardCharsets.ISO_8859_1));
    } catch (IOException e) {
      throw new IllegalArgumentException("%s: must be a readable PEM file (%s)".formatted(path, e.getClass().getSimpleName()), e);
    }
  }

  List<X509Certificate> certificates() {
    try {
      List<X509Certificate> all = CertificateFactory.getInstance("X.509")
          .generateCertificates(new ByteArrayInputStream(text.getBytes(StandardCharsets.ISO_8859_1))).stream().map(X509Certificate.class::cast).toList();
      if (all.isEmpty()) {
        throw new CertificateException("it has none");
      }
      return all;
    } catch (CertificateException e) {
      throw new IllegalArgumentException("%s: must be a PEM file with certificates (%s)".formatted(path, e.getMessage()), e);
    }
  }

  PrivateKey keyOf(X509Certificate certificate) {
    Matcher block = KEY.matcher(text);
    if (!block.find()) {
      throw new IllegalArgumentException("%s: must have a whole block 'BEGIN PRIVATE KEY'; 'openssl pkey' converts other forms".formatted(path));
    }
    String algorithm = certificate.getPublicKey().getAlgorithm();
    try {
      PrivateKey key = KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(Base64.getMimeDecoder().decode(block.group(1))));
      Signature proof = Signature.getInstance(Map.of("RSA", "SHA256withRSA", "EC", "SHA256withECDSA").getOrDefault(algorithm, algorithm));
      proof.initSign(key);
      byte[] signed = proof.sign();
      proof.initVerify(certificate.getPublicKey());
      if (!proof.verify(signed)) {
        throw new GeneralSecurityException("it is another key");
      }
      return key;
    } catch (GeneralSecurityException e) {
      throw new IllegalArgumentException("%s: must be the key of %s (%s)".formatted(path, certificate.getSubjectX500Principal(), e.getMessage()), e);
    }
  }

  @Override
  public String toString() {
    return path;
  }
}
