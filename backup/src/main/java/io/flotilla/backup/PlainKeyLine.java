package io.flotilla.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.flotilla.kv.Key;
import io.flotilla.kv.SavedKey;
import io.flotilla.text.Utf8;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;

/**
 * Reads and writes the usual line of a key without a JSON library, which took most of the time of a backup. The line is
 * exactly as the library writes it, has no lease, and its key needs no escape other than that of a table's keys.
 */
final class PlainKeyLine {
  private static final byte[] KEY = bytesOf("{\"key\":\"");
  private static final byte[] VALUE = bytesOf("\",\"value\":\"");
  private static final byte[] VERSION = bytesOf("\",\"version\":");
  private static final byte[] REVISION = bytesOf(",\"revision\":");
  private static final byte[] CREATED = bytesOf(",\"createdRevision\":");
  private static final byte[] END = bytesOf("}\n");
  private static final byte[] ESCAPED_ONE = bytesOf("\\u0001");
  private static final int MAX_DIGITS = 18;

  private final byte[] line;
  private int position;

  private PlainKeyLine(byte[] line) {
    this.line = line;
  }

  /** Empty unless the key is a usual one. Its bytes must be UTF-8. */
  static Optional<byte[]> write(SavedKey saved) {
    byte[] key = saved.key().utf8();
    int escapes = 0;
    for (byte next : key) {
      if (next != 1 && !isPlain(next)) {
        return Optional.empty();
      }
      escapes += next == 1 ? 1 : 0;
    }
    byte[] value = Base64.getEncoder().encode(saved.value());
    byte[] rest = bytesOf("\",\"version\":" + saved.version() + ",\"revision\":" + saved.revision()
        + ",\"createdRevision\":"
        + saved.createdRevision() + "}\n");
    ByteBuffer line =
        ByteBuffer.allocate(KEY.length + key.length + escapes * (ESCAPED_ONE.length - 1) + VALUE.length + value.length
            + rest.length);
    line.put(KEY);
    for (byte next : key) {
      var _ = next == 1 ? line.put(ESCAPED_ONE) : line.put(next);
    }
    return Optional.of(line.put(VALUE).put(value).put(rest).array()).filter(_ -> saved.lease().isEmpty());
  }

  /** Empty unless the line is a usual and valid one. The library then reads it, or says what is wrong. */
  static Optional<SavedKey> read(byte[] line) {
    try {
      return new PlainKeyLine(line).read();
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  private Optional<SavedKey> read() {
    if (!take(KEY)) {
      return Optional.empty();
    }
    Key key = takeKey();
    require(take(VALUE));
    int valueEnd = lastIndexOf(VERSION);
    require((valueEnd - position) % 4 == 0);
    byte[] value = Base64.getDecoder().decode(Arrays.copyOfRange(line, position, valueEnd));
    position = valueEnd;
    long version = takeNumber(VERSION);
    long revision = takeNumber(REVISION);
    long created = takeNumber(CREATED);
    require(take(END) && position == line.length && created <= revision);
    return Optional.of(new SavedKey(key, value, version, revision, created, Optional.empty()));
  }

  private Key takeKey() {
    ByteBuffer key = ByteBuffer.allocate(indexOfQuote() - position);
    while (line[position] != '"') {
      require(isPlain(line[position]) || line[position] == '\\');
      if (line[position] == '\\') {
        require(take(ESCAPED_ONE));
        key.put((byte) 1);
      } else {
        key.put(line[position++]);
      }
    }
    require(Utf8.firstMalformed(key.array(), 0, key.position()) == key.position());
    return new Key(key.hasRemaining() ? Arrays.copyOf(key.array(), key.position()) : key.array());
  }

  private int indexOfQuote() {
    int at = position;
    while (at < line.length && line[at] != '"') {
      at++;
    }
    require(at < line.length);
    return at;
  }

  /** From the end, because the value is the long part. */
  private int lastIndexOf(byte[] word) {
    int at = line.length - word.length;
    while (at >= position && (line[at] != '"' || !isAt(at, word))) {
      at--;
    }
    require(at >= position);
    return at;
  }

  private long takeNumber(byte[] name) {
    require(take(name));
    int start = position;
    long number = 0;
    while (position < line.length && line[position] >= '0' && line[position] <= '9') {
      number = 10 * number + (line[position++] - '0');
    }
    require(position > start && position - start <= MAX_DIGITS && line[start] != '0');
    return number;
  }

  private boolean take(byte[] word) {
    boolean isNext = isAt(position, word);
    position += isNext ? word.length : 0;
    return isNext;
  }

  private boolean isAt(int at, byte[] word) {
    return at + word.length <= line.length && Arrays.equals(line, at, at + word.length, word, 0, word.length);
  }

  private static boolean isPlain(byte next) {
    return (next < 0 || next >= ' ') && next != '"' && next != '\\';
  }

  private static void require(boolean isUsual) {
    if (!isUsual) {
      throw new Unusual();
    }
  }

  private static byte[] bytesOf(String text) {
    return text.getBytes(ISO_8859_1);
  }

  /** A backup may have a million keys with a lease, so it has no stack trace. */
  private static final class Unusual extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    @Override
    public synchronized Throwable fillInStackTrace() {
      return this;
    }
  }
}
