package io.flotilla.files.chunk;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.files.namespace.Piece;
import java.util.Random;
import org.junit.jupiter.api.Test;

class BlocksTest {
  private final Random random = new Random(1);

  @Test
  void aBlockGroupIsGoodUpToItsFirstDamagedOrMissingByte() {
    byte[] buffer = Blocks.newGroupBuffer();
    random.nextBytes(buffer);
    for (int i = 0; i < 500; i++) {
      Piece run = new Piece(7, 32, 1 + random.nextInt(random.nextBoolean() ? 10 : Blocks.GROUP_BYTES));
      Blocks.addHeaders(run, buffer);
      int at = random.nextInt(run.storedBytes());
      int before = at / Piece.storedBytes(Piece.BLOCK_BYTES) * Piece.BLOCK_BYTES;

      assertThat(Blocks.goodLength(run, buffer, 0, buffer.length)).isEqualTo(run.length());
      assertThat(Blocks.goodLength(new Piece(8, 32, run.length()), buffer, 0, buffer.length)).isZero();
      assertThat(Blocks.goodLength(new Piece(7, 33, run.length()), buffer, 0, buffer.length)).isZero();
      assertThat(Blocks.goodLength(run, buffer, 0, at)).isEqualTo(before);
      buffer[at] ^= (byte) (1 << random.nextInt(8));
      assertThat(Blocks.goodLength(run, buffer, 0, buffer.length)).isEqualTo(before);
    }
  }

  @Test
  void eachBitOfAHeaderCounts() {
    ChunkHeader header = new ChunkHeader(7, 4711);
    assertThat(ChunkHeader.decode(7, header.encode())).contains(header);
    for (int bit = 0; bit < 8 * ChunkHeader.BYTES; bit++) {
      byte[] bytes = header.encode();
      bytes[bit / 8] ^= (byte) (1 << (bit % 8));
      assertThat(ChunkHeader.decode(7, bytes)).isEmpty();
    }
  }
}
