package io.flotilla.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.text.Utf8;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Reads JSON Lines. A line ends with LF, CRLF or CR. Blank lines are skipped, but counted. */
public final class Lines {
  /** Holds a value of 95 MiB. Without a limit, a foreign file could fill the heap with one line. */
  static final int MAX_BYTES = 128 << 20;
  private static final int BUFFER_BYTES = 64 << 10;

  private final InputStream in;
  private final int maxKeptBytes;
  private final byte[] buffer = new byte[BUFFER_BYTES];
  private int position;
  private int end;
  private long number;
  private boolean isAfterCr;

  /** The stream must have UTF-8 without a byte order mark, as {@link Content} has. */
  public Lines(InputStream in) {
    this(in, HeapShare.BYTES);
  }

  private Lines(InputStream in, int maxKeptBytes) {
    this.in = in;
    this.maxKeptBytes = maxKeptBytes;
  }

  /** Gets the line that was read last. */
  interface Action {
    void run(Lines lines, byte[] line) throws BadFileException;
  }

  static List<Fields> parseAll(byte[] text) throws BadFileException {
    List<Fields> all = new ArrayList<>();
    forEach(text, (lines, line) -> all.add(lines.parse(line)));
    return all;
  }

  static void forEach(byte[] text, Action action) throws BadFileException {
    Lines lines = new Lines(new ByteArrayInputStream(text), MAX_BYTES); // A node has its own limit for a request.
    try {
      for (Optional<byte[]> line = lines.next(); line.isPresent(); line = lines.next()) {
        action.run(lines, line.get());
      }
    } catch (BadFileException refused) {
      throw refused;
    } catch (IOException e) {
      throw new UncheckedIOException("reading from memory", e);
    }
  }

  /** Empty at the end of the input. */
  public Optional<Fields> nextObject() throws IOException {
    Optional<byte[]> line = next();
    return line.isEmpty() ? Optional.empty() : Optional.of(parse(line.get()));
  }

  /** The number of the line that was read last. The first has 1. */
  public long number() {
    return number;
  }

  /** The next line that is not blank. It ends with one line feed, whatever the input has. */
  Optional<byte[]> next() throws IOException {
    while (hasInput()) {
      if (isAfterCr && buffer[position] == '\n') {
        isAfterCr = false;
        position++;
        continue;
      }
      byte[] line = readLine();
      if (!isBlank(line)) {
        return Optional.of(line);
      }
    }
    return Optional.empty();
  }

  /** Parses the line that was read last. */
  Fields parse(byte[] line) throws BadFileException {
    String place = "line " + number;
    int length = line.length - 1;
    int malformed = Utf8.firstMalformed(line, 0, length);
    if (malformed < length) {
      throw new BadFileException(place, "byte %s is not UTF-8".formatted(malformed + 1));
    }
    return Fields.parse(place, new String(line, 0, length, UTF_8));
  }

  private byte[] readLine() throws IOException {
    int lineEnd = nextLineEnd();
    if (lineEnd < end && buffer[lineEnd] == '\n') {
      byte[] whole = Arrays.copyOfRange(buffer, position, lineEnd + 1);
      position = lineEnd + 1;
      isAfterCr = false;
      number++;
      return whole;
    }
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    long bytes = 0;
    do {
      int from = position;
      position = nextLineEnd();
      bytes += position - from;
      if (bytes >= MAX_BYTES) {
        throw new BadFileException("line " + (number + 1), "too long: must have at most %s MiB".formatted(MAX_BYTES >> 20));
      }
      if (bytes < maxKeptBytes) {
        line.write(buffer, from, position - from);
      }
    } while (position == end && hasInput());
    if (bytes >= maxKeptBytes) { // Only now, because a larger heap does not help a line above the fixed limit.
      throw new BadFileException("line " + (number + 1), HeapShare.excess());
    }
    isAfterCr = position < end && buffer[position++] == '\r';
    number++;
    line.write('\n');
    return line.toByteArray();
  }

  /** The buffer's end if it has none. */
  private int nextLineEnd() {
    int at = position;
    while (at < end && buffer[at] != '\n' && buffer[at] != '\r') {
      at++;
    }
    return at;
  }

  private boolean hasInput() throws IOException {
    if (position == end) {
      try {
        end = Math.max(0, in.read(buffer));
        position = 0;
      } catch (BadFileException damaged) {
        throw new BadFileException("line " + (number + 1), damaged.getMessage());
      }
    }
    return position < end;
  }

  private static boolean isBlank(byte[] line) {
    for (byte next : line) {
      if (next != ' ' && next != '\t' && next != '\n') {
        return false;
      }
    }
    return true;
  }
}
