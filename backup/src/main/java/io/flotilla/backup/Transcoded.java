package io.flotilla.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;

/** Text in UTF-16 or UTF-32, as UTF-8. Damage is a {@link BadFileException} without a place. */
final class Transcoded extends BlockStream {
  private final Charset charset;
  private final Reader text;

  Transcoded(InputStream in, Charset charset) {
    this.charset = charset;
    text = new InputStreamReader(in, charset.newDecoder());
  }

  @Override
  byte[] nextBlock() throws IOException {
    try {
      char[] chars = new char[BLOCK_BYTES];
      int count = text.read(chars); // A decoder never splits a surrogate pair.
      return new String(chars, 0, Math.max(0, count)).getBytes(UTF_8);
    } catch (CharacterCodingException _) {
      throw new BadFileException("the text in %s is truncated or damaged, here or soon after".formatted(charset));
    }
  }

  @Override
  public void close() throws IOException {
    text.close();
  }
}
