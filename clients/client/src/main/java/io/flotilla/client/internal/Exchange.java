package io.flotilla.client.internal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/** One HTTP request and its response, whose body is passed on as it arrives. Only its connection's thread receives. */
final class Exchange {
  /** Otherwise an endless answer would fill the heap. */
  static final int MAX_ANSWER_BYTES = 64 << 20;

  /** Makes the body, and gets the response. The first {@code length} bytes of {@code body} have arrived and are not used yet. */
  interface Party {
    /**
     * Called at most once, just before the request is written. So a request for which it was not called has not left.
     *
     * @return the request's body; empty if the request must not be sent any more
     */
    Optional<byte[]> depart();

    /** Returns how many of the bytes it has used. It may throw a {@link MalformedAnswerException}. */
    int onPart(Head head, byte[] body, int length);

    void onEnd(Head head, byte[] body, int length);

    void onError(Throwable error);
  }

  private final Message message;
  private final Party party;
  private final AtomicBoolean hasEnded = new AtomicBoolean();
  private volatile boolean isAborted;
  private volatile Runnable closeConnection = () -> {};
  private byte[] body = new byte[0];
  private int length;

  /** The party gives the body, so that of the message does not count. */
  Exchange(Message message, Party party) {
    this.message = message;
    this.party = party;
  }

  /** The action closes the connection that carries this exchange. It may run twice. */
  void whenAborted(Runnable action) {
    closeConnection = action;
    if (isAborted) {
      action.run();
    }
  }

  /** Closes the connection, unless the response has ended. The party is not notified. */
  void abort() {
    if (hasEnded.compareAndSet(false, true)) {
      isAborted = true;
      closeConnection.run();
    }
  }

  /** The bytes to write, which end the head with these header lines. Empty if the request is no longer needed. */
  Optional<byte[]> depart(String commonHeaders) {
    return (hasEnded.get() ? Optional.<byte[]>empty() : party.depart()).map(content -> {
      StringBuilder text = new StringBuilder(message.method()).append(' ').append(message.target()).append(" HTTP/1.1\r\n");
      message.headers().forEach((name, value) -> text.append(name).append(": ").append(value).append("\r\n"));
      text.append("Flotilla-Path-Checksum: ").append(message.pathChecksum()).append("\r\n");
      byte[] head = text.append(commonHeaders).append("Content-Length: ").append(content.length).append("\r\n\r\n").toString()
          .getBytes(StandardCharsets.US_ASCII);
      return ByteBuffer.allocate(head.length + content.length).put(head).put(content).array();
    });
  }

  /** Reads the response, and passes it to the party. Returns whether the connection can carry another request. */
  boolean receive(ResponseReader reader) throws IOException {
    Head head = reader.readHead();
    boolean keepsAlive = reader.readBody(head, (bytes, offset, count) -> {
      append(bytes, offset, count);
      int used = hasEnded.get() ? length : party.onPart(head, body, length);
      if (used > 0) {
        length -= used;
        System.arraycopy(body, used, body, 0, length);
      }
    });
    if (!hasEnded.compareAndSet(false, true)) {
      return false;
    }
    party.onEnd(head, body, length);
    return keepsAlive;
  }

  private void append(byte[] bytes, int offset, int count) {
    int newLength = length + count;
    if (newLength > MAX_ANSWER_BYTES) {
      throw new MalformedAnswerException("it has more than " + (MAX_ANSWER_BYTES >> 20) + " MiB");
    }
    if (newLength > body.length) {
      body = Arrays.copyOf(body, Math.min(MAX_ANSWER_BYTES, Math.max(newLength, 2 * body.length)));
    }
    System.arraycopy(bytes, offset, body, length, count);
    length = newLength;
  }

  void fail(Throwable error) {
    if (hasEnded.compareAndSet(false, true)) {
      party.onError(error);
    }
  }
}
