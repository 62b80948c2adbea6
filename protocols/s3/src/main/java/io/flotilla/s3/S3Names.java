package io.flotilla.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.files.namespace.ObjectName;
import io.flotilla.files.rules.VersionId;
import io.flotilla.s3.wire.S3Error;
import io.flotilla.text.PercentEncoding;
import java.util.regex.Pattern;

/** The rules for the names of buckets, keys and versions. */
final class S3Names {
  private static final int MIN_BUCKET_LENGTH = 3;
  private static final int MAX_BUCKET_LENGTH = 63;
  private static final Pattern IP_ADDRESS = Pattern.compile("\\d+(\\.\\d+){3}");

  private S3Names() {}

  static boolean isBucket(String name) {
    boolean isValid = name.length() >= MIN_BUCKET_LENGTH && name.length() <= MAX_BUCKET_LENGTH;
    for (int at = 0; isValid && at < name.length(); at++) {
      char c = name.charAt(at);
      boolean isInner = at > 0 && at < name.length() - 1;
      isValid = (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || (isInner && (c == '-' || c == '.'));
    }
    return isValid && !(name.contains(".") && (name.contains("..") || IP_ADDRESS.matcher(name).matches()));
  }

  static String bucket(String name) {
    if (!isBucket(name)) {
      throw S3Error.INVALID_BUCKET_NAME.forValue("bucket", name,
          "3 to 63 lower-case letters, digits, hyphens and single dots, with a letter or digit at both ends, and no IP address");
    }
    return name;
  }

  static ObjectName object(String bucket, String key) {
    int bytes = key.getBytes(UTF_8).length;
    if (bytes > ObjectName.MAX_KEY_BYTES) {
      throw S3Error.KEY_TOO_LONG_ERROR.forValue("bytes of the key", bytes, "at most " + ObjectName.MAX_KEY_BYTES);
    }
    if (key.isEmpty() || key.indexOf('\0') >= 0) {
      throw S3Error.INVALID_URI.because("A key must not be empty or contain the byte 0").with("URI", PercentEncoding.encodePath(key));
    }
    return new ObjectName(bucket(bucket), key);
  }

  static VersionId version(String text) {
    return VersionId.parse(text)
        .orElseThrow(() -> S3Error.INVALID_ARGUMENT.forValue("versionId", text, "null, or the id of a version"));
  }
}
