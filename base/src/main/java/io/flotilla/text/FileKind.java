package io.flotilla.text;

import java.nio.charset.Charset;
import java.util.Locale;

/** What a file contains, according to its first bytes. Its name does not count, because names are often wrong. */
public sealed interface FileKind {
  /** {@link #of} needs this many bytes, unless the file is shorter. */
  int HEAD_BYTES = 512;

  /** For messages, as in "the file is …". */
  String description();

  /** Text that follows a byte order mark of {@code markBytes}. Without a mark, it is taken for UTF-8. */
  record Text(Charset charset, int markBytes) implements FileKind {
    @Override
    public String description() {
      return "text in " + charset;
    }
  }

  /** One compressed file, possibly in several members. */
  record Compressed(Compression compression) implements FileKind {
    @Override
    public String description() {
      return "compressed with " + compression.name().toLowerCase(Locale.ROOT);
    }
  }

  /** The compressions that jobs can read. */
  enum Compression { GZIP, BZIP2, XZ, ZSTD }

  /** A file that would give nonsense if it were read as text. */
  record Unreadable(String description, String remedy) implements FileKind {}

  static FileKind of(byte[] head) {
    return Signature.kindOf(head);
  }
}
