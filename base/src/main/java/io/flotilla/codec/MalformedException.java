package io.flotilla.codec;

import java.io.IOException;

/** Input that cannot be decoded. The message says which part is wrong. */
public final class MalformedException extends IOException {
  public MalformedException(String message) {
    super(message);
  }

  /** Records no stack trace. Otherwise a flood of bad input would spend most of its time on them, and they would only show a codec. */
  @Override
  public synchronized Throwable fillInStackTrace() {
    return this;
  }
}
