package io.flotilla.files.chunk;

import io.flotilla.cluster.access.Secrets;
import io.flotilla.codec.MalformedException;
import io.flotilla.files.namespace.ChunkPort;
import io.flotilla.files.namespace.Piece;
import io.flotilla.files.platform.ChunkNetwork;
import io.flotilla.files.platform.Link;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;

/** Frames on a link, each after its length as four bytes. */
final class FrameLink implements AutoCloseable {
  private static final int MAX_FRAME_BYTES = 256 * 1024;
  private static final int MAX_HELLO_BYTES = 256;

  private final Link link;

  FrameLink(Link link) {
    this.link = link;
  }

  static FrameLink connect(ChunkNetwork network, ChunkPort port, Duration limit) throws IOException {
    FrameLink frames = new FrameLink(network.connect(port, limit));
    try {
      frames.setTimeout(limit);
      frames.send(new Frame.Hello(port.secret()));
      return frames;
    } catch (IOException failure) {
      frames.close();
      throw failure;
    }
  }

  boolean beginsWith(String secret) throws IOException {
    return receive(MAX_HELLO_BYTES) instanceof Frame.Hello(var given) && Secrets.areEqual(given, secret);
  }

  void setTimeout(Duration limit) throws IOException {
    link.setTimeout(limit);
  }

  /** The frame may stay in a buffer until this side flushes or receives. */
  void send(Frame frame) throws IOException {
    byte[] bytes = Frame.CODEC.encode(frame);
    byte[] framed = ByteBuffer.allocate(Integer.BYTES + bytes.length).putInt(bytes.length).put(bytes).array();
    link.write(framed, framed.length);
  }

  void sendBlocks(byte[] buffer, int dataLength) throws IOException {
    link.write(buffer, Piece.storedBytes(dataLength));
  }

  void flush() throws IOException {
    link.flush();
  }

  Frame receive() throws IOException {
    return receive(MAX_FRAME_BYTES);
  }

  <F extends Frame> F receive(Class<F> expected) throws IOException {
    Frame frame = receive();
    if (!expected.isInstance(frame)) {
      throw unexpected(frame);
    }
    return expected.cast(frame);
  }

  private Frame receive(int maxBytes) throws IOException {
    link.flush();
    int length = ByteBuffer.wrap(read(Integer.BYTES)).getInt();
    checkLength("a frame", length, maxBytes);
    return Frame.CODEC.decode(read(length));
  }

  private byte[] read(int length) throws IOException {
    byte[] bytes = new byte[length];
    link.readFully(bytes, 0, length);
    return bytes;
  }

  /** Receives blocks with this much of the block group's data. Returns the length of the data before the first bad one. */
  int receiveBlocks(Piece group, int dataLength, byte[] buffer, int start) throws IOException {
    checkLength("a block group", dataLength, Math.min(group.length(), Blocks.GROUP_BYTES));
    link.readFully(buffer, start, Piece.storedBytes(dataLength));
    return Blocks.goodLength(group, buffer, start, Piece.storedBytes(dataLength));
  }

  static void checkLength(String what, int length, int maxLength) throws MalformedException {
    if (length < 0 || length > maxLength) {
      throw new MalformedException("%s has %d bytes: must be from 0 to %d".formatted(what, length, maxLength));
    }
  }

  static MalformedException unexpected(Frame frame) {
    return new MalformedException("unexpected frame " + frame.getClass().getSimpleName());
  }

  @Override
  public void close() {
    link.close();
  }
}
