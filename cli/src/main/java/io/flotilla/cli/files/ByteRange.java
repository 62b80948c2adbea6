package io.flotilla.cli.files;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The bytes that a request asks for. {@code length} is positive, and may reach beyond the object's end. */
record ByteRange(long first, int length) {
  private static final Pattern CONTENT_RANGE = Pattern.compile("bytes ([0-9]{1,18})-([0-9]{1,18})/([0-9]{1,18}|\\*)");

  long last() {
    return first + length - 1;
  }

  /** Whether a response with this {@code Content-Range} and body has all bytes of the range that the object has. */
  boolean isAnsweredBy(String contentRange, int bodyBytes) {
    Matcher sent = CONTENT_RANGE.matcher(contentRange);
    if (!sent.matches()) {
      return false;
    }
    long end = sent.group(3).equals("*") ? last() + 1 : Math.min(last() + 1, Long.parseLong(sent.group(3)));
    return Long.parseLong(sent.group(1)) == first && Long.parseLong(sent.group(2)) + 1 == end && bodyBytes == end - first;
  }

  /** The value of the header {@code Range}. */
  @Override
  public String toString() {
    return "bytes=" + first + "-" + last();
  }
}
