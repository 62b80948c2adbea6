package io.flotilla.zookeeper.socket;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import java.util.concurrent.atomic.AtomicLong;

/** Writes a large buffer in slices, so that a slow client's progress shows. Netty's progressive promises do not pass through TLS. */
final class SlicedWrites {
  static final int SLICE_BYTES = 64 << 10;

  private final Channel channel;
  private final AtomicLong takenBytes = new AtomicLong();

  SlicedWrites(Channel channel) {
    this.channel = channel;
  }

  /** Takes over the buffer. The result is that of its last slice. */
  ChannelFuture writeAndFlush(ByteBuf buffer) {
    while (buffer.readableBytes() > SLICE_BYTES) {
      var _ = write(buffer.readRetainedSlice(SLICE_BYTES));
    }
    ChannelFuture last = write(buffer.slice()); // TLS may append to a whole buffer, and move it under its slices.
    channel.flush();
    return last;
  }

  private ChannelFuture write(ByteBuf slice) {
    int bytes = slice.readableBytes();
    return channel.write(slice).addListener(written -> takenBytes.addAndGet(written.isSuccess() ? bytes : 0));
  }

  /** Any thread may call this. */
  long takenBytes() {
    return takenBytes.get();
  }
}
