package io.flotilla.node.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.CorruptedFrameException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FramesTest {
  private static final int SEEDS = 500;
  private static final int MAX_BYTES = 2_000;

  @Test
  void framesAreReadAsTheyWereWrittenHoweverTheBytesAreCut() {
    for (int seed = 0; seed < SEEDS; seed++) {
      Random random = new Random(seed);
      List<Frame> frames = framesOf(random);
      ByteBuf all = bytesOf(frames);
      ByteBuf arrived = Unpooled.buffer(all.readableBytes());
      List<Frame> read = new ArrayList<>();
      while (all.isReadable()) {
        arrived.writeBytes(all, 1 + random.nextInt(Math.min(all.readableBytes(), 300)));
        read.addAll(readAll(arrived));
      }
      assertThat(read).as("seed %d", seed).isEqualTo(frames);
      assertThat(arrived.isReadable()).isFalse();
    }
  }

  @Test
  void damagedBytesAreReadOrRefusedAsCorrupted() {
    int refused = 0;
    for (int seed = 0; seed < 10 * SEEDS; seed++) {
      Random random = new Random(seed);
      ByteBuf bytes = bytesOf(framesOf(random));
      bytes.setByte(random.nextInt(Math.min(bytes.readableBytes(), 40)), random.nextInt());
      Throwable failure = catchThrowable(() -> readAll(bytes));
      if (failure != null) {
        assertThat(failure).as("seed %d", seed).isInstanceOf(CorruptedFrameException.class);
        refused++;
      }
    }
    assertThat(refused).isGreaterThan(SEEDS);
  }

  @ParameterizedTest
  @CsvSource({"00000000, length 0", "ffffffff, length -1", "000007d1, length 2001", "000000050000000009, unknown kind 9",
      "00000006000000000300, 1 bytes follow", "000000080000000002000541, ends inside a field",
      "0000000400000000, ends inside a field", "00000005ffffffff03, must not be negative"})
  void eachFaultIsNamed(String hex, String reason) {
    assertThatThrownBy(() -> Frames.read(Unpooled.wrappedBuffer(HexFormat.of().parseHex(hex)), MAX_BYTES))
        .isInstanceOf(CorruptedFrameException.class).hasMessageContaining(reason);
  }

  private static List<Frame> readAll(ByteBuf bytes) {
    return Stream.generate(() -> Frames.read(bytes, MAX_BYTES)).takeWhile(Optional::isPresent).map(Optional::get)
        .map(Frame.Received::frame).toList();
  }

  private static ByteBuf bytesOf(List<Frame> frames) {
    ByteBuf bytes = Unpooled.buffer();
    frames.forEach(frame -> Frames.write(frame, frames.size(), bytes));
    return bytes;
  }

  private static List<Frame> framesOf(Random random) {
    return Stream.generate(() -> frameOf(random)).limit(1 + random.nextInt(6)).toList();
  }

  private static Frame frameOf(Random random) {
    byte[] content = new byte[random.nextInt(1_000)];
    random.nextBytes(content);
    return switch (random.nextInt(4)) {
      case 0 -> new Frame.Hello(random.nextLong(), textOf(random), textOf(random));
      case 1 -> new Frame.Message(textOf(random), ByteBuffer.wrap(content));
      case 2 -> new Frame.Ping();
      default -> new Frame.Pong();
    };
  }

  private static String textOf(Random random) {
    return List.of("", "/user/raft-g1", "[::1]:7355", "größe/😀").get(random.nextInt(4)).repeat(random.nextInt(4));
  }
}
