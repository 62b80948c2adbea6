package io.flotilla.mapreduce.io;

import io.flotilla.text.FileKind;
import java.io.IOException;
import java.nio.charset.Charset;

/** An input is not text, or is cut off or damaged. Another attempt would find the same. */
public final class UnreadableInputException extends IOException {
  private static final long serialVersionUID = 1L;

  UnreadableInputException(String source, FileKind.Unreadable kind) {
    super("the input %s is %s; %s".formatted(source, kind.description(), kind.remedy()));
  }

  UnreadableInputException(String source, long lineOffset, Charset encoding) {
    super("the line that begins at byte %d of %s is not valid %s; name the input's encoding with --encoding, such as ISO-8859-1"
        .formatted(lineOffset, source, encoding));
  }

  UnreadableInputException(String source, FileKind kind, Exception cause) {
    super("the input %s is %s, but it is cut off or damaged%s".formatted(source, kind.description(),
        cause.getMessage() == null ? "" : " (" + cause.getMessage() + ")"), cause);
  }
}
