package io.flotilla.cli.files;

import io.flotilla.signer.RequestSigner;
import io.flotilla.text.Printable;
import java.net.URLConnection;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * An argument {@code s3://bucket/key}. As in AWS's tools, the key is taken as it is: {@code %}, {@code ?} and {@code ..}
 * have no special meaning. The key may be empty, or a prefix of keys.
 */
record S3Url(String bucket, String key) {
  static final String SCHEME = "s3://";
  private static final Pattern FORM = Pattern.compile("(?i:s3)://([a-z0-9][a-z0-9.-]{1,61}[a-z0-9])(?:/|\\z)(.*)", Pattern.DOTALL);

  /** Reads an argument that may have a key. */
  static final class Converter implements ITypeConverter<S3Url> {
    @Override
    public S3Url convert(String text) {
      return parse(text);
    }
  }

  /** Reads an argument that names a whole bucket. */
  static final class BucketConverter implements ITypeConverter<S3Url> {
    @Override
    public S3Url convert(String text) {
      S3Url url = parse(text);
      if (!url.key().isEmpty()) {
        throw new TypeConversionException("'%s': must be s3://BUCKET, without a key".formatted(url));
      }
      return url;
    }
  }

  /** Whether the user means a URL, even if it lacks a slash. */
  static boolean isMeant(String text) {
    return text.toLowerCase(Locale.ROOT).startsWith("s3:/");
  }

  static S3Url parse(String text) {
    Matcher form = FORM.matcher(text);
    if (!form.matches()) {
      throw new TypeConversionException("'" + Printable.line(text) + "': must be s3://BUCKET or s3://BUCKET/KEY. A bucket's name "
          + "has 3 to 63 lowercase letters, digits, dots and hyphens, and begins and ends with a letter or digit");
    }
    return new S3Url(form.group(1), form.group(2));
  }

  boolean isFolder() {
    return key.isEmpty() || key.endsWith("/");
  }

  /** Adds a missing slash. So the folder {@code log} does not include the object {@code logo.png}. */
  S3Url asFolder() {
    return isFolder() ? this : withKey(key + "/");
  }

  S3Url withKey(String other) {
    return new S3Url(bucket, other);
  }

  S3Url resolve(String relative) {
    return withKey(asFolder().key() + relative);
  }

  /** The key's part after this folder, which must contain it. */
  String below(S3Url folder) {
    return key.substring(folder.asFolder().key().length());
  }

  /** The key's part after its last slash. */
  String name() {
    return key.substring(key.lastIndexOf('/') + 1);
  }

  /** The media type that the key's extension suggests. */
  String contentType() {
    return Objects.requireNonNullElse(URLConnection.guessContentTypeFromName(name()), "application/octet-stream");
  }

  /** The encoded path of a request. */
  String path() {
    return "/" + bucket + (key.isEmpty() ? "" : "/" + RequestSigner.encode(key).replace("%2F", "/"));
  }

  /** One line for a terminal. */
  @Override
  public String toString() {
    return SCHEME + bucket + (key.isEmpty() ? "" : Printable.name("/" + key));
  }
}
