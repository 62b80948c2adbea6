package io.flotilla.backup;

import java.io.IOException;

/** The input is cut off, damaged, or of another kind. The message has the place and the reason, but not the file's name. */
public final class BadFileException extends IOException {
  private static final long serialVersionUID = 1L;

  public BadFileException(String reason) {
    super(reason);
  }

  /** {@code place} is a text such as "line 7". */
  public BadFileException(String place, String reason) {
    super(place + ": " + reason);
  }
}
