package io.flotilla.zookeeper.socket;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.DefaultMaxMessagesRecvByteBufAllocator;

/** How much one read takes from a socket. A connection that pauses keeps the rest of its last read, so a full node reads little. */
final class ReadSizes extends DefaultMaxMessagesRecvByteBufAllocator {
  private static final int LARGE_READ_BYTES = 32 * 1024;

  private final RequestMemory room;

  ReadSizes(RequestMemory room) {
    this.room = room;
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
        return room.allowsLargeReads() ? LARGE_READ_BYTES : Inbox.SMALL_FRAME_BYTES;
      }
    };
  }
}
