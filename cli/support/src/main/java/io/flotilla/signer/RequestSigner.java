package io.flotilla.signer;

import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Signs requests with AWS's Signature Version 4. It derives its key at most once in a second, so a signature costs only
 * one hash and one HMAC. Any thread may use it.
 */
public final class RequestSigner {
  /** Takes the place of the body's hash if the signature does not cover the body. */
  public static final String UNSIGNED_PAYLOAD = "UNSIGNED-PAYLOAD";
  private static final String ALGORITHM = "AWS4-HMAC-SHA256";
  private static final String HMAC = "HmacSHA256";
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** What all signatures of one second have in common. */
  private record Second(long epochSecond, String time, String scope, Mac mac) {}

  private final ClientKey key;
  private final String region;
  private Second second;

  public RequestSigner(ClientKey key, String region) {
    this.key = key;
    this.region = region;
    second = secondOf(Instant.EPOCH);
  }

  /** Returns a request of the JDK's client with URL and signed headers. The caller adds method and body. */
  public HttpRequest.Builder newRequest(String method, URI endpoint, String resource, Map<String, String> headers,
      String bodyHash) {
    // URI.resolve would remove ".." from a key.
    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("%s://%s%s".formatted(endpoint.getScheme(),
        endpoint.getRawAuthority(), resource)));
    sign(method, S3Endpoint.hostOf(endpoint), resource, headers, bodyHash, Instant.now()).forEach(request::header);
    return request;
  }

  /**
   * Returns all headers to send, except for {@code Host}.
   *
   * @param resource the encoded path, and optionally a query with sorted parameters of the form {@code name=value}
   * @param headers by name in lower case, without needless spaces in their values
   */
  public synchronized Map<String, String> sign(String method, String host, String resource, Map<String, String> headers,
      String bodyHash, Instant now) {
    if (second.epochSecond() != now.getEpochSecond()) {
      second = secondOf(now);
    }
    SortedMap<String, String> signed = new TreeMap<>(headers);
    signed.putAll(Map.of("host", host, "x-amz-date", second.time(), "x-amz-content-sha256", bodyHash));
    key.sessionToken().ifPresent(token -> signed.put("x-amz-security-token", token));
    String names = String.join(";", signed.keySet());

    StringBuilder canonical = new StringBuilder(method).append('\n');
    canonical.append(resource.contains("?") ? resource.replace('?', '\n') : resource + "\n").append('\n');
    signed.forEach((name, value) -> canonical.append(name).append(':').append(value).append('\n'));
    canonical.append('\n').append(names).append('\n').append(bodyHash);

    String text = String.join("\n", ALGORITHM, second.time(), second.scope(), hashOf(utf8(canonical.toString())));
    signed.remove("host");
    signed.put("authorization", ALGORITHM + " Credential=" + key.id() + "/" + second.scope() + ",SignedHeaders=" + names
        + ",Signature=" + HexFormat.of().formatHex(second.mac().doFinal(utf8(text))));
    return signed;
  }

  /** Encodes a parameter or one segment of a path, in the only way that a signature allows. */
  public static String encode(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20").replace("*", "%2A").replace("%7E", "~");
  }

  public static String hashOf(byte[] body) {
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(body));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }

  /** The value of {@code Content-MD5}. AWS refuses a PUT without it if the bucket has a default retention. */
  public static String contentMd5Of(byte[] body) {
    return Base64.getEncoder().encodeToString(newMd5().digest(body));
  }

  public static MessageDigest newMd5() {
    try {
      return MessageDigest.getInstance("MD5");
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK has MD5", e);
    }
  }

  private Second secondOf(Instant now) {
    String time = TIME.format(now);
    List<String> scope = List.of(time.substring(0, time.indexOf('T')), region, "s3", "aws4_request");
    try {
      Mac mac = Mac.getInstance(HMAC);
      mac.init(new SecretKeySpec(utf8("AWS4" + key.secret()), HMAC));
      for (String part : scope) {
        mac.init(new SecretKeySpec(mac.doFinal(utf8(part)), HMAC));
      }
      return new Second(now.getEpochSecond(), time, String.join("/", scope), mac);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK has " + HMAC, e);
    }
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
