package io.flotilla.tls;

import io.flotilla.text.RawText;
import io.flotilla.text.TextFile;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.FileSystemException;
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

/**
 * The content of a PEM file. It may have certificates and a key in any order, with other text between them. All methods throw an
 * {@link IllegalArgumentException} that names the file.
 */
record Pem(String path, String text) {
  private static final Pattern CERTIFICATE = Pattern.compile("-----BEGIN (?:X509 )?CERTIFICATE-----([^-]+)-----END");
  private static final Pattern KEY = Pattern.compile("-----BEGIN (RSA |EC |)PRIVATE KEY-----([^-]+)-----END \\1PRIVATE KEY-----");

  static Pem read(String path) {
    try {
      return new Pem(path, path.isEmpty() ? "" : textOf(Path.of(path)));
    } catch (FileSystemException e) {
      throw new IllegalArgumentException("%s: must be a readable PEM file (%s)".formatted(path, e.getClass().getSimpleName()), e);
    } catch (IOException e) {
      throw new IllegalArgumentException("%s: must be a readable PEM file (%s)".formatted(path, e.getMessage()), e);
    }
  }

  /** A certificate in DER is binary, and begins with a long sequence. */
  private static String textOf(Path file) throws IOException {
    byte[] bytes = TextFile.bytesOf(file);
    boolean isDer = bytes.length > 1 && bytes[0] == '0' && bytes[1] < 0;
    return isDer ? RawText.of(bytes) : TextFile.decode(file, bytes);
  }

  /** Without blocks of certificates, the JDK gets the whole file, because it also reads DER and PKCS #7. */
  private byte[] encodedCertificates() throws CertificateException {
    List<String> blocks = CERTIFICATE.matcher(text).results().map(block -> block.group(1)).toList();
    if (!blocks.isEmpty() && blocks.size() != text.split("CERTIFICATE-----", -1).length / 2) {
      throw new CertificateException("one is truncated");
    }
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    for (String block : blocks) {
      all.writeBytes(decode(block));
    }
    return blocks.isEmpty() ? RawText.bytesOf(text) : all.toByteArray();
  }

  private byte[] decode(String block) {
    try {
      return Base64.getMimeDecoder().decode(block);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("%s: a block is not base64 (%s)".formatted(path, e.getMessage()), e);
    }
  }

  List<X509Certificate> certificates() {
    try {
      List<X509Certificate> all = CertificateFactory.getInstance("X.509")
          .generateCertificates(new ByteArrayInputStream(encodedCertificates())).stream().map(X509Certificate.class::cast).toList();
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
      throw new IllegalArgumentException(text.contains("ENCRYPTED")
          ? "%s: the key must not be encrypted; 'openssl pkey' removes the password".formatted(path)
          : "%s: must have a whole block 'BEGIN PRIVATE KEY', 'BEGIN RSA PRIVATE KEY' or 'BEGIN EC PRIVATE KEY'".formatted(path));
    }
    String algorithm = certificate.getPublicKey().getAlgorithm();
    byte[] encoded = block.group(1).isEmpty() ? decode(block.group(2)) : Der.pkcs8(decode(block.group(2)), certificate.getPublicKey());
    try {
      PrivateKey key = KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(encoded));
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
