package io.flotilla.backup.age;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channel;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;

/**
 * A stream as a channel for buffers with arrays, as the library has them. The JDK's adapters would copy each buffer in pieces
 * of 8 KiB, and an interrupt would close them.
 */
abstract sealed class StreamChannel implements Channel {
  private final Closeable stream;
  private boolean isOpen = true;

  private StreamChannel(Closeable stream) {
    this.stream = stream;
  }

  static final class In extends StreamChannel implements ReadableByteChannel {
    private final InputStream source;

    In(InputStream source) {
      super(source);
      this.source = source;
    }

    @Override
    public int read(ByteBuffer target) throws IOException {
      int count = source.read(target.array(), target.arrayOffset() + target.position(), target.remaining());
      target.position(target.position() + Math.max(0, count));
      return count;
    }
  }

  static final class Out extends StreamChannel implements WritableByteChannel {
    private final OutputStream target;

    Out(OutputStream target) {
      super(target);
      this.target = target;
    }

    @Override
    public int write(ByteBuffer source) throws IOException {
      int count = source.remaining();
      target.write(source.array(), source.arrayOffset() + source.position(), count);
      source.position(source.limit());
      return count;
    }
  }

  @Override
  public boolean isOpen() {
    return isOpen;
  }

  @Override
  public void close() throws IOException {
    isOpen = false;
    stream.close();
  }
}
