package io.flotilla.cli.files;

import java.io.IOException;

/** The store answers, but does not deliver the right bytes of one object. */
final class UnreadableObject extends IOException {
  private static final long serialVersionUID = 1L;

  UnreadableObject(String message) {
    super(message);
  }
}
