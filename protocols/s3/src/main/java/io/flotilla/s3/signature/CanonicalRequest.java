package io.flotilla.s3.signature;

import io.flotilla.s3.wire.S3Error;
import io.flotilla.text.PercentEncoding;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;

/** The text that stands for a request in its signature. */
final class CanonicalRequest {
  private static final String AMZ = "x-amz-";
  private static final int USUAL_LENGTH = 512;

  private CanonicalRequest() {}

  /** Each character of the result stands for one byte. */
  static String of(String method, String path, Map<String, String> query, HttpHeaders headers, Authorization authorization) {
    StringBuilder text = new StringBuilder(USUAL_LENGTH).append(method).append('\n').append(path).append('\n');
    text.append(query.isEmpty() ? "" : sorted(query)).append('\n');
    for (String name : signedNames(authorization, headers)) {
      text.append(name).append(':').append(withSingleSpaces(String.join(",", headers.getAll(name)))).append('\n');
    }
    return text.append('\n').append(authorization.signedHeaders()).append('\n').append(authorization.payloadHash()).toString();
  }

  private static String sorted(Map<String, String> query) {
    Map<String, String> encoded = new TreeMap<>();
    query.forEach((name, value) -> encoded.put(PercentEncoding.encode(name), PercentEncoding.encode(value)));
    encoded.remove(Authorization.SIGNATURE_PARAMETER);
    StringJoiner text = new StringJoiner("&");
    encoded.forEach((name, value) -> text.add(name + "=" + value));
    return text.toString();
  }

  /**
   * Refuses unsigned {@code x-amz-} headers. Otherwise the holder of a presigned PUT could turn it into a copy of any object.
   * A name counts once, so that a short request cannot give a huge text.
   */
  private static Set<String> signedNames(Authorization authorization, HttpHeaders headers) {
    Set<String> names = new LinkedHashSet<>(Arrays.asList(authorization.signedHeaders().toLowerCase(Locale.ROOT).split(";", -1)));
    requireSigned("host", names);
    for (Map.Entry<String, String> header : headers) {
      String name = header.getKey();
      // The payload's hash is part of the text anyway.
      if (name.regionMatches(true, 0, AMZ, 0, AMZ.length()) && !name.equalsIgnoreCase(Authorization.CONTENT_SHA256)) {
        requireSigned(name.toLowerCase(Locale.ROOT), names);
      }
    }
    return names;
  }

  private static void requireSigned(String name, Set<String> names) {
    if (!names.contains(name)) {
      throw S3Error.ACCESS_DENIED.because("The header " + name + " must be signed").with("HeadersNotSigned", name);
    }
  }

  private static String withSingleSpaces(String value) {
    String result = value.replace('\t', ' ');
    while (result.contains("  ")) {
      result = result.replace("  ", " ");
    }
    return result;
  }
}
