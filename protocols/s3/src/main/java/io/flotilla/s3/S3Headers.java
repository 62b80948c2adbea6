package io.flotilla.s3;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.files.namespace.Condition;
import io.flotilla.s3.checksum.ChecksumKind;
import io.flotilla.s3.wire.Etags;
import io.flotilla.s3.wire.S3Error;
import io.flotilla.text.PercentEncoding;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The headers of a request, by their names in lower case. Each character of a value stands for one byte. */
final class S3Headers {
  static final String USER_PREFIX = "x-amz-meta-";

  private static final String AMZ = "x-amz-";
  private static final String CONTENT_ENCODING = "content-encoding";
  private static final String AWS_CHUNKED = "aws-chunked";
  private static final int MAX_STORED_BYTES = 8 << 10;

  /** The headers that an object keeps, besides the user's own. */
  static final List<String> STANDARD =
      List.of("content-type", CONTENT_ENCODING, "content-language", "content-disposition", "cache-control", "expires");

  /** Version 2 of AWS's SDK for JavaScript puts these into the query of a presigned URL. */
  private static final List<String> STANDARD_IN_QUERY = List.of("Content-Type", "Cache-Control", "Content-MD5");

  private final HttpHeaders headers;
  private final Map<String, String> amz = new HashMap<>();

  /** Some SDKs move the {@code x-amz-} headers of a presigned URL into its query. */
  S3Headers(HttpHeaders headers, Map<String, String> query) {
    this.headers = withStandardOf(query, headers);
    headers.forEach(header -> {
      if (isAmz(header.getKey())) {
        amz.merge(header.getKey().toLowerCase(Locale.ROOT), header.getValue(), (first, second) -> first + "," + second);
      }
    });
    query.forEach((name, value) -> {
      if (isAmz(name)) {
        amz.putIfAbsent(PercentEncoding.encode(name).toLowerCase(Locale.ROOT), valueOf(name, value));
      }
    });
  }

  /** The query's value wins, because it is signed. */
  private static HttpHeaders withStandardOf(Map<String, String> query, HttpHeaders headers) {
    HttpHeaders all = headers;
    for (String name : STANDARD_IN_QUERY) {
      if (query.containsKey(name)) {
        all = all.copy().set(name, valueOf(name, query.get(name)).strip());
      }
    }
    return all;
  }

  private static boolean isAmz(String name) {
    return name.regionMatches(true, 0, AMZ, 0, AMZ.length());
  }

  /** Turns the text of a parameter into the value of a header. */
  static String valueOf(String parameter, String text) {
    if (text.chars().anyMatch(Character::isISOControl)) {
      throw S3Error.INVALID_ARGUMENT.forValue(parameter, text, "free of control characters");
    }
    return new String(text.getBytes(UTF_8), ISO_8859_1);
  }

  Set<String> names() {
    Set<String> names = new HashSet<>(amz.keySet());
    headers.forEach(header -> names.add(header.getKey().toLowerCase(Locale.ROOT)));
    return names;
  }

  Optional<String> get(String name) {
    if (name.startsWith(AMZ)) {
      return Optional.ofNullable(amz.get(name));
    }
    return headers.contains(name) ? Optional.of(String.join(",", headers.getAll(name))) : Optional.empty();
  }

  /** Leaves out the checksum of an empty body: the SDK for JavaScript puts it into each URL that it presigns without a body. */
  HttpHeaders withChecksumOfQuery() {
    HttpHeaders all = headers;
    for (ChecksumKind kind : ChecksumKind.values()) {
      String value = amz.get(kind.header());
      if (value != null && !headers.contains(kind.header())
          && !value.equals(Base64.getEncoder().encodeToString(kind.newDigest().digest()))) {
        all = all.copy().set(kind.header(), value.strip());
      }
    }
    return all;
  }

  /** Refuses a request that names an algorithm for its body, but has no such checksum. Nothing would be checked or stored. */
  void requireAnnouncedChecksum() {
    get(AcceptedHeaders.SDK_ALGORITHM).ifPresent(algorithm -> {
      String checksum = ChecksumKind.HEADER_PREFIX + algorithm.toLowerCase(Locale.ROOT);
      if (get(checksum).isEmpty() && !checksum.equalsIgnoreCase(headers.get("x-amz-trailer"))) {
        throw S3Error.INVALID_REQUEST.forValue(AcceptedHeaders.SDK_ALGORITHM, algorithm, "sent with the header or trailer " + checksum);
      }
    });
  }

  /** Those that the new object keeps. */
  SortedMap<String, String> toStore() {
    SortedMap<String, String> stored = new TreeMap<>();
    STANDARD.forEach(name -> get(name).ifPresent(value -> stored.put(name, value)));
    stored.computeIfPresent(CONTENT_ENCODING, (_, value) -> withoutAwsChunked(value).orElse(null));
    amz.forEach((name, value) -> {
      if (name.startsWith(USER_PREFIX)) {
        stored.put(name, value);
      }
    });
    int bytes = 0;
    for (Map.Entry<String, String> header : stored.entrySet()) {
      bytes += header.getKey().length() + header.getValue().length();
    }
    if (bytes > MAX_STORED_BYTES) {
      throw S3Error.METADATA_TOO_LARGE.forValue("bytes of stored headers", bytes, "at most " + MAX_STORED_BYTES)
          .with("MaxSizeAllowed", MAX_STORED_BYTES);
    }
    return stored;
  }

  private static Optional<String> withoutAwsChunked(String encodings) {
    return Arrays.stream(encodings.split(",", -1)).filter(encoding -> !encoding.trim().equalsIgnoreCase(AWS_CHUNKED))
        .reduce((first, second) -> first + "," + second).map(String::trim);
  }

  /** What a write expects of the object that it replaces or deletes. */
  Condition condition() {
    Optional<String> match = get("if-match");
    Optional<String> noneMatch = get("if-none-match");
    if (noneMatch.isEmpty()) {
      return match.map(S3Headers::ifMatch).orElse(Condition.NONE);
    }
    if (match.isPresent() || !Etags.unquote(noneMatch.get()).equals("*")) {
      throw S3Error.NOT_IMPLEMENTED.forValue("If-None-Match", noneMatch.get(), "* for a write, and without If-Match")
          .with("Header", "If-None-Match");
    }
    return new Condition.IfAbsent();
  }

  static Condition ifMatch(String etags) {
    return etags.equals("*") ? new Condition.IfPresent() : new Condition.IfMatch(Etags.listOf(etags));
  }
}
