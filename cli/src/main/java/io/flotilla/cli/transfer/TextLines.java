package io.flotilla.cli.transfer;

import io.flotilla.backup.BadFileException;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;

/** Decodes a file strictly, and names the line of a byte that does not fit. The library would put a question mark there. */
final class TextLines extends Reader {
  private static final int BUFFER_BYTES = 64 << 10;

  private final InputStream in;
  private final CharsetDecoder decoder;
  private final ByteBuffer bytes = ByteBuffer.allocate(BUFFER_BYTES).flip();
  private final CharBuffer chars = CharBuffer.allocate(BUFFER_BYTES).flip();
  private long line = 1;
  private char previous;
  private boolean hasEnded;

  TextLines(InputStream in, Charset charset) {
    this.in = in;
    this.decoder = charset.newDecoder();
  }

  @Override
  public int read(char[] target, int from, int length) throws IOException {
    while (!chars.hasRemaining() && (!hasEnded || bytes.hasRemaining())) {
      decodeMore();
    }
    int count = Math.min(length, chars.remaining());
    chars.get(target, from, count);
    return count == 0 && length > 0 ? -1 : count;
  }

  private void decodeMore() throws IOException {
    int count = in.read(bytes.compact().array(), bytes.position(), bytes.remaining());
    hasEnded = count < 0;
    bytes.position(bytes.position() + Math.max(0, count)).flip();
    CoderResult result = decoder.decode(bytes, chars.clear(), hasEnded);
    chars.flip().chars().forEach(next -> {
      line += next == '\r' || (next == '\n' && previous != '\r') ? 1 : 0;
      previous = (char) next;
    });
    if (result.isError()) {
      throw new BadFileException("line " + line, "the text is not %s; save the file as UTF-8, or name its encoding, such as "
          .formatted(decoder.charset()) + "--encoding windows-1252");
    }
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
