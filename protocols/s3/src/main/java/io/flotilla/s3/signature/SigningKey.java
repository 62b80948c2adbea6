package io.flotilla.s3.signature;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** The key that a secret has for one day and region. Thread-safe. */
final class SigningKey {
  private static final String HMAC = "HmacSHA256";

  /** Only its clones are used. Cloning is cheaper than finding the provider and setting the key. */
  private final Mac prototype;

  private SigningKey(byte[] key) {
    try {
      prototype = Mac.getInstance(HMAC);
      prototype.init(new SecretKeySpec(key, HMAC));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the JDK lacks " + HMAC, e);
    }
  }

  static SigningKey derive(String secret, String scope) {
    SigningKey key = new SigningKey(("AWS4" + secret).getBytes(UTF_8));
    for (String part : scope.split("/", -1)) {
      key = new SigningKey(key.sign(part));
    }
    return key;
  }

  byte[] sign(String text) {
    try {
      return ((Mac) prototype.clone()).doFinal(text.getBytes(UTF_8));
    } catch (CloneNotSupportedException e) {
      throw new IllegalStateException("the provider of " + HMAC + " cannot clone", e);
    }
  }
}
