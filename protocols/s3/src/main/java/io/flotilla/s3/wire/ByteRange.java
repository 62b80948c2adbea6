package io.flotilla.s3.wire;

import java.util.Optional;

/** A part of an object. */
public record ByteRange(long first, long length) {
  private static final String UNIT = "bytes=";

  /**
   * Reads the header {@code Range}, and refuses a range that has no byte of the object.
   *
   * @return empty if the header is malformed or has several ranges. AWS then sends the whole object (RFC 9110 §14.2)
   */
  public static Optional<ByteRange> parse(String header, long size) {
    int dash = header.indexOf('-');
    if (!header.startsWith(UNIT) || dash < 0) {
      return Optional.empty();
    }
    String from = header.substring(UNIT.length(), dash);
    String to = header.substring(dash + 1);
    long first = from.isEmpty() ? firstOfSuffix(Digits.parse(to), size) : Digits.parse(from);
    long last = from.isEmpty() || to.isEmpty() ? Long.MAX_VALUE : Digits.parse(to);
    if (first == Digits.MALFORMED || last < first) {
      return Optional.empty();
    }
    if (first >= size) {
      throw S3Error.INVALID_RANGE.forValue("Range", header, "within the object's " + size + " bytes")
          .with("RangeRequested", header).with("ActualObjectSize", Long.toString(size));
    }
    return Optional.of(new ByteRange(first, Math.min(last, size - 1) - first + 1));
  }

  private static long firstOfSuffix(long length, long size) {
    return length == Digits.MALFORMED ? Digits.MALFORMED : Math.max(0, size - length);
  }

  /** The range of a copy must give both ends, and lie within the source. */
  public static ByteRange parseForCopy(String header, long size) {
    return parse(header, size).filter(range -> header.equals(UNIT + range.ends()))
        .orElseThrow(() -> S3Error.INVALID_ARGUMENT.forValue("x-amz-copy-source-range", header,
            "bytes=first-last, within the source's " + size + " bytes"));
  }

  public String toContentRange(long size) {
    return "bytes " + ends() + "/" + size;
  }

  private String ends() {
    return first + "-" + (first + length - 1);
  }
}
