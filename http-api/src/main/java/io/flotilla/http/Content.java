package io.flotilla.http;

/** The body of a response. */
public sealed interface Content {
  /** No bytes and no type. */
  Content NONE = of("", new byte[0]);

  /** For the header {@code Content-Type}; empty: none. */
  String type();

  /** The server calls this exactly once, when the content is sent or will never be. */
  void close();

  static Content of(String type, byte[] bytes) {
    return new Whole(type, bytes, () -> { });
  }

  /** A body that is in memory. */
  record Whole(String type, byte[] bytes, Runnable onClose) implements Content {
    @Override
    public void close() {
      onClose.run();
    }
  }

  /**
   * A body of an unknown length.
   *
   * @param endsSoon whether a server that stops waits for its end. Otherwise it may last for hours, and its connection closes after it
   */
  record Streamed(String type, Pieces pieces, boolean endsSoon) implements Content {
    @Override
    public void close() {
      pieces.close();
    }
  }
}
