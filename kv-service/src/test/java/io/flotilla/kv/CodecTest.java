package io.flotilla.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.codec.MalformedException;
import io.flotilla.kv.KvRequest.Read;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class CodecTest {
  private static final WriteCommand.Bounds BOUNDS = new WriteCommand.Bounds(1 << 20, 3_600_000, 10_000, 0);
  private final RandomRequests requests = new RandomRequests(7);

  @Test
  void commandsAreReadBackAsTheyWereWritten() throws MalformedException {
    for (int i = 0; i < 300; i++) {
      WriteCommand command = command(i);
      assertThat(WriteCommand.CODEC.decode(WriteCommand.CODEC.encode(command))).usingRecursiveComparison().isEqualTo(command);
    }
  }

  @Test
  void queriesAreReadBackAsTheyWereWritten() throws MalformedException {
    for (int i = 0; i < 300; i++) {
      Read read = requests.read();
      assertThat(KvRequest.Read.CODEC.decode(KvRequest.Read.CODEC.encode(read))).usingRecursiveComparison().isEqualTo(read);
    }
  }

  @ParameterizedTest
  @MethodSource("replies")
  void repliesAreReadBackAsTheyWereWritten(KvReply reply) throws MalformedException {
    assertThat(KvReply.CODEC.decode(KvReply.CODEC.encode(reply))).usingRecursiveComparison().isEqualTo(reply);
  }

  static List<KvReply> replies() {
    KvReply.Item item = new KvReply.Item(Key.of("k"), new byte[] {1, 2}, 3, 4);
    return List.of(new KvReply.Written(1, Long.MAX_VALUE, 0), new KvReply.Deleted(true, 9), new KvReply.Deleted(false, 0),
        new KvReply.BatchApplied(true, List.of(new KvReply.Written(1, 2, 3), new KvReply.Deleted(true, 3))),
        new KvReply.Found(new byte[300], 1, 2), new KvReply.NotFound(), new KvReply.Scanned(List.of(), Optional.empty(), 1),
        new KvReply.Scanned(List.of(item, item), Optional.of("next"), 1), new KvReply.ConditionFailed(5, 6, 7),
        new KvReply.Invalid("a limit is 1 or more"), new KvReply.TooLarge(1 << 30, 1 << 20), new KvReply.SequenceSuperseded(11),
        new KvReply.Failed(), new KvReply.Unavailable(KvReply.Reason.OVERLOADED, Duration.ofSeconds(1)));
  }

  @Test
  void damagedBytesCauseNoOtherException() {
    for (int i = 0; i < 60; i++) {
      byte[] bytes = WriteCommand.CODEC.encode(command(i));
      for (int length = 0; length < bytes.length; length++) {
        byte[] cut = Arrays.copyOf(bytes, length);
        assertThatThrownBy(() -> WriteCommand.CODEC.decode(cut)).isInstanceOf(MalformedException.class);
      }
      for (int at = 0; at < bytes.length; at++) {
        byte[] damaged = bytes.clone();
        damaged[at] ^= (byte) 0xFF;
        decodesOrIsMalformed(damaged);
      }
    }
  }

  private static void decodesOrIsMalformed(byte[] bytes) {
    try {
      assertThat(WriteCommand.CODEC.decode(bytes)).isNotNull();
    } catch (MalformedException e) {
      assertThat(e.getMessage()).isNotBlank();
    }
  }

  @Test
  void additionalBytesAfterACommandAreRefused() {
    byte[] bytes = WriteCommand.CODEC.encode(command(1));
    assertThatThrownBy(() -> WriteCommand.CODEC.decode(Arrays.copyOf(bytes, bytes.length + 1)))
        .isInstanceOf(MalformedException.class).hasMessageContaining("1 bytes are left over");
  }

  private WriteCommand command(int i) {
    return new WriteCommand(new SessionStamp(new UUID(i, -i), i * 1_000L), i * 999L, BOUNDS, requests.write());
  }
}
