package io.flotilla.zookeeper.socket;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.DefaultMaxMessagesRecvByteBufAllocator;

/** How much one read takes from a socket. A connection that pauses keeps the rest of its last read, so reads get small while many have paused. */
final class ReadSizes extends DefaultMaxMessagesRecvByteBufAllocator {
  private static final int LARGE_READ_BYTES = 32 * 1024;

  private final long maxUnparsedBytes;
  private long unparsedBytes;

  ReadSizes(long maxUnparsedBytes) {
    this.maxUnparsedBytes = maxUnparsedBytes;
  }

  /**
   * Counts what a paused connection has read beyond its last frame. The change may be negative. These bytes only slow the
   * reads down. If they kept frames out, all connections could wait for each other.
   */
  void addUnparsed(long bytes) {
    unparsedBytes += bytes;
  }

  long unparsedBytes() {
    return unparsedBytes;
  }

  int nextReadBytes() {
    return unparsedBytes < maxUnparsedBytes ? LARGE_READ_BYTES : Inbox.SMALL_FRAME_BYTES;
  }

  @Override
  public ExtendedHandle newHandle() {
    return new MaxMessageHandle() {
      // TLS keeps the buffer until its record is complete. The limit of connections follows the heap, not the direct memory.
      @Override
      public ByteBuf allocate(ByteBufAllocator allocator) {
        return allocator.heapBuffer(guess());
      }

      @Override
      public int guess() {
        return nextReadBytes();
      }
    };
  }
}
