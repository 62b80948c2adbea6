package io.flotilla.codec;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;

class SplicesTest {
  @Test
  void thePiecesAreTheJoinedBytesAndShareTheLargeArrays() {
    byte[] large = {7, 8};
    Splices splices = new Splices();
    splices.add(0, large);
    splices.add(2, large);

    assertThat(splices.pieces(new byte[] {1, 2, 3, 4}, 3)).containsExactly(new byte[0], large, new byte[] {1, 2}, large, new byte[] {3})
        .element(1).isSameAs(large);
  }

  @Test
  void splicedArraysGiveTheSameBytesAsCopiedOnes() {
    Random random = new Random(1);
    for (int run = 0; run < 500; run++) {
      ByteWriter splicing = new ByteWriter(random.nextInt(20));
      ByteWriter copying = new ByteWriter(0);
      for (int part = random.nextInt(6); part > 0; part--) {
        byte[] bytes = new byte[random.nextInt(3000)];
        random.nextBytes(bytes);
        splicing.writeUnchanging(bytes);
        copying.writeBytes(bytes);
        if (random.nextBoolean()) {
          splicing.writeLong(part);
          copying.writeLong(part);
        }
      }

      assertThat(splicing.sizeBytes()).isEqualTo(copying.sizeBytes());
      assertThat(splicing.toByteArray()).isEqualTo(copying.toByteArray());
    }
  }
}
