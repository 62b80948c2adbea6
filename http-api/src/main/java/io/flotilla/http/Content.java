package io.flotilla.http;

import java.util.OptionalLong;

/** The body of a response. */
public sealed interface Content {
  /** No bytes and no type. */
  Content NONE = of("", new byte[0]);

  /** For the header {@code Content-Type}; empty: none. */
  String type();

  /** The server calls this exactly once, when the content is sent or will never be. */
  void close();

  static Content of(String type, byte[] bytes) {
    return new Whole(type, bytes);
  }

  /** A body that is in memory. */
  record Whole(String type, byte[] bytes) implements Content {
    @Override
    public void close() {}
  }

  /**
   * A body that is sent piece by piece.
   *
   * @param endsSoon whether a server that stops waits for its end. Otherwise it may last for hours, and its connection closes after it
   * @param length if it is known, even a client of HTTP/1.0 notices a body that breaks off
   */
  record Streamed(String type, Pieces pieces, boolean endsSoon, OptionalLong length) implements Content {
    public Streamed(String type, Pieces pieces, boolean endsSoon) {
      this(type, pieces, endsSoon, OptionalLong.empty());
    }

    @Override
    public void close() {
      pieces.close();
    }
  }
}
