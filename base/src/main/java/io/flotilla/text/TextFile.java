package io.flotilla.text;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** Reads small text files as editors save them: tokens, configuration and PEM files. Pipes work too. */
public final class TextFile {
  private static final int MAX_BYTES = 16 << 20;

  private TextFile() {}

  /**
   * Reads UTF-8, or UTF-16 or UTF-32 with a byte order mark. The result has no mark, and its lines end with line feeds.
   * Bytes that are not UTF-8 are kept as {@link RawText}, because they do no harm in a comment.
   *
   * @throws IOException with a message that names the file and the cause
   */
  public static String read(Path file) throws IOException {
    return decode(file, bytesOf(file));
  }

  public static byte[] bytesOf(Path file) throws IOException {
    return bytesOf(file, MAX_BYTES);
  }

  public static byte[] bytesOf(Path file, int maxBytes) throws IOException {
    if (Files.isDirectory(file)) {
      throw new IOException(file + " is a folder: must be a file");
    }
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(maxBytes + 1);
      if (bytes.length > maxBytes) {
        throw new IOException("%s is too large: must have at most %d MiB".formatted(file, maxBytes >> 20));
      }
      return bytes;
    }
  }

  /** Like {@link #read}, for the bytes of that file. */
  public static String decode(Path file, byte[] bytes) throws IOException {
    String text = switch (FileKind.of(bytes)) {
      case FileKind.Text(var charset, var markBytes) ->
          decode(file, charset, Arrays.copyOfRange(bytes, markBytes, bytes.length));
      case FileKind.Compressed compressed -> throw refusal(file, compressed, "unpack it first");
      case FileKind.Unreadable unreadable -> throw refusal(file, unreadable, unreadable.remedy());
    };
    return text.replace("\r\n", "\n").replace('\r', '\n');
  }

  private static String decode(Path file, Charset charset, byte[] bytes) throws IOException {
    try {
      return charset.equals(StandardCharsets.UTF_8)
          ? RawText.of(bytes) : charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    } catch (CharacterCodingException e) {
      throw new IOException("%s is text in %s, but it is truncated or damaged".formatted(file, charset), e);
    }
  }

  private static IOException refusal(Path file, FileKind kind, String remedy) {
    return new IOException("%s is %s; %s".formatted(file, kind.description(), remedy));
  }
}
