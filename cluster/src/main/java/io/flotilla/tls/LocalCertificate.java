package io.flotilla.tls;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.flotilla.os.DurableFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.spec.ECGenParameterSpec;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import javax.security.auth.x500.X500Principal;

/**
 * The certificate that the nodes and cluster clients of one machine share. It is its own authority and never expires, so it
 * works like a password: it admits each account that can read its file. The JDK has no public API that creates a certificate.
 */
public final class LocalCertificate {
  /** Its name in the folder of a local cluster. */
  public static final String FILE = "remoting.pem";
  /** Its subject and its issuer. */
  static final X500Principal NAME = new X500Principal("CN=Flotilla local cluster");

  private static final String DNS_NAME = "flotilla-local";
  private static final byte[] VERSION_3 = HexFormat.of().parseHex("a003020102");
  private static final byte[] SERIAL_NUMBER_1 = HexFormat.of().parseHex("020101");
  private static final byte[] ECDSA_WITH_SHA256 = HexFormat.of().parseHex("300a06082a8648ce3d040302");
  private static final byte[] SUBJECT_ALT_NAME = HexFormat.of().parseHex("0603551d11");
  private static final int EXTENSIONS_TAG = 0xA3;
  private static final int DNS_NAME_TAG = 0x82;
  private static final int PEM_LINE_LENGTH = 64;

  private LocalCertificate() {}

  /** Writes a new key and its certificate into one PEM file, which only its owner can read. */
  public static void create(Path file) throws IOException {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(new ECGenParameterSpec("secp256r1"));
      KeyPair keys = generator.generateKeyPair();
      String text = pem("CERTIFICATE", certificateOf(keys)) + pem("PRIVATE KEY", keys.getPrivate().getEncoded());
      DurableFiles.writeSecret(file, text.getBytes(US_ASCII));
    } catch (GeneralSecurityException e) {
      throw new IOException("cannot create a key for %s: %s".formatted(file, e.getMessage()), e);
    }
  }

  /** The block {@code flotilla.remoting.tls} for this file. */
  public static Config settingsFor(Path file) {
    String path = file.toAbsolutePath().toString();
    return ConfigFactory.parseMap(Map.of("certificate", path, "key", path, "ca", path)).atPath(TlsSettings.REMOTING);
  }

  /** RFC 5280 §4.1. Its §4.1.2.5 reserves this last date for a certificate without an end. */
  private static byte[] certificateOf(KeyPair keys) throws GeneralSecurityException {
    byte[] name = NAME.getEncoded();
    byte[] validity = Der.sequence(
        Der.element(Der.UTC_TIME, "700101000000Z".getBytes(US_ASCII)),
        Der.element(Der.GENERALIZED_TIME, "99991231235959Z".getBytes(US_ASCII)));
    byte[] dnsNames = Der.sequence(Der.element(DNS_NAME_TAG, DNS_NAME.getBytes(US_ASCII)));
    byte[] extensions = Der.sequence(Der.sequence(SUBJECT_ALT_NAME, Der.element(Der.OCTET_STRING, dnsNames)));
    byte[] content = Der.sequence(VERSION_3, SERIAL_NUMBER_1, ECDSA_WITH_SHA256, name, validity, name,
        keys.getPublic().getEncoded(), Der.element(EXTENSIONS_TAG, extensions));

    Signature signature = Signature.getInstance("SHA256withECDSA");
    signature.initSign(keys.getPrivate());
    signature.update(content);
    return Der.sequence(content, ECDSA_WITH_SHA256, Der.bitString(signature.sign()));
  }

  private static String pem(String label, byte[] der) {
    String lines = Base64.getMimeEncoder(PEM_LINE_LENGTH, new byte[] {'\n'}).encodeToString(der);
    return "-----BEGIN " + label + "-----\n" + lines + "\n-----END " + label + "-----\n";
  }
}
