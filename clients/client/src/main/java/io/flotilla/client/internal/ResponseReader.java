package io.flotilla.client.internal;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Reads the responses of one connection (RFC 9112). Malformed bytes cause a {@link ProtocolException}. Not thread-safe. */
final class ResponseReader {
  /** Gets the bytes of a body as they arrive. The array is valid only during the call. */
  interface BodySink {
    void accept(byte[] bytes, int offset, int length);
  }

  private static final int BUFFER_BYTES = 16 << 10;
  /** Otherwise an endless head would fill the heap. */
  private static final int MAX_HEAD_BYTES = 64 << 10;
  private static final String VERSION = "HTTP/1.";
  private static final int STATUS_START = "HTTP/1.1 ".length();
  private static final int STATUS_END = STATUS_START + 3;

  private final InputStream in;
  private final byte[] buffer = new byte[BUFFER_BYTES];
  private int position;
  private int end;
  private int roomForLines;
  private boolean isHttp11;

  ResponseReader(InputStream in) {
    this.in = in;
  }

  /** Waits for the next byte. Returns false if the connection has ended. */
  boolean awaitBytes() throws IOException {
    if (position == end) {
      position = 0;
      end = Math.max(0, in.read(buffer));
    }
    return position < end;
  }

  /** Skips interim responses, such as {@code 100 Continue}. */
  Head readHead() throws IOException {
    roomForLines = MAX_HEAD_BYTES;
    Head head;
    do {
      head = new Head(statusIn(readLine()), readHeaders());
    } while (head.status() < 200);
    return head;
  }

  private int statusIn(String line) throws ProtocolException {
    boolean hasThreeDigits = line.length() == STATUS_END || line.startsWith(" ", STATUS_END);
    if (!line.startsWith(VERSION) || !hasThreeDigits) {
      throw new ProtocolException("the response does not begin with a status line of HTTP/1.1");
    }
    isHttp11 = line.startsWith("1", VERSION.length());
    return (int) numberIn(line.substring(STATUS_START, STATUS_END), 10);
  }

  private Map<String, String> readHeaders() throws IOException {
    Map<String, String> headers = new HashMap<>();
    for (String line = readLine(); !line.isEmpty(); line = readLine()) {
      int colon = line.indexOf(':');
      if (colon <= 0) {
        throw new ProtocolException("a header of the response has no name");
      }
      headers.merge(line.substring(0, colon).toLowerCase(Locale.ROOT), line.substring(colon + 1).strip(), (one, other) -> one + "," + other);
    }
    return headers;
  }

  /** Reads the body that follows this head. Returns whether the connection can carry another request. */
  boolean readBody(Head head, BodySink sink) throws IOException {
    Optional<String> coding = head.header("transfer-encoding");
    Optional<String> length = head.status() == 204 || head.status() == 304 ? Optional.of("0") : head.header("content-length");
    if (coding.isPresent()) {
      readChunks(coding.get(), sink);
    } else if (length.isPresent()) {
      readBytes(numberIn(length.get(), 10), sink);
    } else {
      while (awaitBytes()) {
        readBytes(end - position, sink);
      }
      return false;
    }
    boolean isClosing = head.header("connection").filter(options -> options.toLowerCase(Locale.ROOT).contains("close")).isPresent();
    return isHttp11 && !isClosing && position == end;
  }

  private void readChunks(String coding, BodySink sink) throws IOException {
    if (!coding.equalsIgnoreCase("chunked")) {
      throw new ProtocolException("the response has a Transfer-Encoding other than chunked");
    }
    for (long size = readChunkSize(); size > 0; size = readChunkSize()) {
      readBytes(size, sink);
      if (!readLine().isEmpty()) {
        throw new ProtocolException("a chunk of the response is longer than its size");
      }
    }
    readHeaders();
  }

  private long readChunkSize() throws IOException {
    roomForLines = MAX_HEAD_BYTES;
    return numberIn(readLine().split(";", 2)[0].strip(), 16);
  }

  private static long numberIn(String text, int radix) throws ProtocolException {
    try {
      if (!text.startsWith("+") && !text.startsWith("-")) {
        return Long.parseLong(text, radix);
      }
    } catch (NumberFormatException e) {
      // Refused below.
    }
    throw new ProtocolException("a status or a length in the response is not a number");
  }

  private void readBytes(long count, BodySink sink) throws IOException {
    for (long missing = count; missing > 0; ) {
      requireBytes();
      int length = (int) Math.min(missing, end - position);
      position += length;
      missing -= length;
      sink.accept(buffer, position - length, length);
    }
  }

  /** Without its line end. Each character stands for one byte. */
  private String readLine() throws IOException {
    StringBuilder line = new StringBuilder();
    for (char next = readCharacter(); next != '\n'; next = readCharacter()) {
      line.append(next);
    }
    boolean hasReturn = !line.isEmpty() && line.charAt(line.length() - 1) == '\r';
    return line.substring(0, line.length() - (hasReturn ? 1 : 0));
  }

  private char readCharacter() throws IOException {
    if (--roomForLines < 0) {
      throw new ProtocolException("the head of the response has more than " + (MAX_HEAD_BYTES >> 10) + " KiB");
    }
    requireBytes();
    return (char) Byte.toUnsignedInt(buffer[position++]);
  }

  private void requireBytes() throws IOException {
    if (!awaitBytes()) {
      throw new EOFException("the response is truncated");
    }
  }
}
