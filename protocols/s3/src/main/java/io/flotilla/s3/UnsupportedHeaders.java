package io.flotilla.s3;

import io.flotilla.s3.checksum.ChecksumKind;
import io.flotilla.s3.wire.S3Error;
import java.util.List;
import java.util.Set;

/** Refuses headers that ask for a missing feature. Otherwise a client would believe that its object is encrypted or locked. */
final class UnsupportedHeaders {
  private static final List<String> PREFIXES = List.of("x-amz-server-side-encryption", "x-amz-copy-source-server-side-encryption",
      "x-amz-object-lock-", "x-amz-grant-", "x-amz-website-redirect-location", "x-amz-if-match-");
  private static final Set<String> PRIVATE_ACLS = Set.of("", "private", "bucket-owner-read", "bucket-owner-full-control");

  private UnsupportedHeaders() {}

  /** {@code name} is in lower case. */
  static void refuse(String name, String value) {
    if (isUnsupported(name, value)) {
      // The value is not shown, because it may be a key for encryption.
      throw S3Error.NOT_IMPLEMENTED.because("The header " + name + " asks for a feature that Flotilla does not have")
          .with("Header", name);
    }
  }

  private static boolean isUnsupported(String name, String value) {
    return switch (name) {
      case "x-amz-date", "x-amz-content-sha256", "x-amz-checksum-algorithm", "x-amz-checksum-mode", "x-amz-checksum-type" -> false;
      case "x-amz-acl" -> !PRIVATE_ACLS.contains(value);
      case "x-amz-tagging" -> !value.isEmpty();
      case "x-amz-bucket-object-lock-enabled" -> !value.equalsIgnoreCase("false");
      default -> name.startsWith(ChecksumKind.HEADER_PREFIX) ? ChecksumKind.ofHeader(name).isEmpty()
          : PREFIXES.stream().anyMatch(name::startsWith);
    };
  }
}
