package io.flotilla.s3.signature;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.s3.wire.S3Error;
import io.flotilla.s3.wire.S3Target;
import io.flotilla.text.PercentEncoding;
import io.netty.handler.codec.http.HttpHeaders;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Checks the signatures of requests. It caches signing keys, because deriving one takes four HMACs. Thread-safe. */
public final class Signatures {
  private static final int MAX_CACHED_KEYS = 1024;

  private record KeyInputs(String secret, String scope) {}

  private final Map<KeyInputs, SigningKey> cache = new ConcurrentHashMap<>();

  /** Refuses the request unless it was signed with this secret. */
  public SignatureChain verify(String method, S3Target target, HttpHeaders headers, Authorization authorization, String secret) {
    SignatureChain chain = new SignatureChain(keyOf(new KeyInputs(secret, authorization.scope())), authorization);
    String asSent = CanonicalRequest.of(method, target.rawPath(), target.query(), headers, authorization);
    if (chain.signsRequest(asSent)) {
      return chain;
    }
    // A browser or a proxy may have changed which characters are encoded. The path still means the same key.
    String path = PercentEncoding.encodePath(S3Target.decode(target.rawPath()));
    String canonical = CanonicalRequest.of(method, path, target.query(), headers, authorization);
    if (chain.signsRequest(canonical)) {
      return chain;
    }
    throw chain.mismatchOf(canonical,
        "The signature does not match. Check the secret key, and that no proxy changes the path or the header Host");
  }

  /** Refuses a form unless its policy was signed with this secret. */
  public void verifyPolicy(String policy, Authorization authorization, String secret) {
    String expected = HexFormat.of().formatHex(keyOf(new KeyInputs(secret, authorization.scope())).sign(policy));
    if (!MessageDigest.isEqual(expected.getBytes(UTF_8), authorization.signature().getBytes(UTF_8))) {
      throw S3Error.SIGNATURE_DOES_NOT_MATCH.because("The signature does not match the form's policy. Check the secret key")
          .with("AWSAccessKeyId", authorization.accessKeyId()).with("SignatureProvided", authorization.signature());
    }
  }

  private SigningKey keyOf(KeyInputs inputs) {
    if (cache.size() >= MAX_CACHED_KEYS) {
      cache.clear();
    }
    return cache.computeIfAbsent(inputs, _ -> SigningKey.derive(inputs.secret, inputs.scope));
  }
}
