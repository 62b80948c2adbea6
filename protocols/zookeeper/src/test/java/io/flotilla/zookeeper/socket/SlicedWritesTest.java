package io.flotilla.zookeeper.socket;

import static io.flotilla.zookeeper.socket.SlicedWrites.SLICE_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SlicedWritesTest {
  private final List<ChannelPromise> pending = new ArrayList<>();
  private final ByteArrayOutputStream received = new ByteArrayOutputStream();
  private final SlicedWrites writes = new SlicedWrites(new EmbeddedChannel(new ChannelOutboundHandlerAdapter() {
    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
      ByteBuf slice = (ByteBuf) message;
      received.writeBytes(ByteBufUtil.getBytes(slice));
      slice.release();
      pending.add(promise);
    }
  }));

  @Test
  void progressShowsBeforeALargeWriteHasEnded() {
    byte[] bytes = new byte[3 * SLICE_BYTES + 1];
    new Random(1).nextBytes(bytes);
    ByteBuf buffer = Unpooled.copiedBuffer(bytes);
    ChannelFuture written = writes.writeAndFlush(buffer);

    pending.getFirst().trySuccess();
    assertThat(writes.takenBytes()).isEqualTo(SLICE_BYTES);
    assertThat(written.isDone()).isFalse();

    pending.forEach(ChannelPromise::trySuccess);
    assertThat(writes.takenBytes()).isEqualTo(bytes.length);
    assertThat(written.isSuccess()).isTrue();
    assertThat(received.toByteArray()).isEqualTo(bytes);
    assertThat(buffer.refCnt()).isZero();
  }
}
