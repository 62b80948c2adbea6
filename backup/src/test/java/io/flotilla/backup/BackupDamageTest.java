package io.flotilla.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.flotilla.kv.SavedKey;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.assertj.core.api.AbstractThrowableAssert;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** No damaged backup passes, and each refusal names a line. */
@Tag("verify")
class BackupDamageTest {
  @Test
  void eachTruncationIsRefused() throws IOException {
    byte[] file = Samples.backupOf(Samples.KEYS);

    for (int length = 2; length < file.length; length++) {
      assertRefused(Arrays.copyOf(file, length), "length " + length).hasMessageContaining("truncated");
    }
  }

  @Test
  void eachFlippedBitIsRefused() throws IOException {
    for (byte[] file : List.of(Samples.backupOf(List.of()), Samples.backupOf(Samples.KEYS))) {
      for (int bit = 0; bit < file.length * Byte.SIZE; bit++) {
        byte[] damaged = file.clone();
        damaged[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
        assertRefused(damaged, "bit " + bit);
      }
    }
  }

  @Test
  void bytesAfterTheEndAreRefused() throws IOException {
    byte[] file = Samples.backupOf(Samples.KEYS);

    for (byte[] more : List.of(new byte[1], new byte[200_000], file, Samples.gzipped(new byte[0]))) {
      assertRefused(ByteBuffer.allocate(file.length + more.length).put(file).put(more).array(), more.length + " more bytes");
    }
  }

  @Test
  void randomDamageToALargeFileIsRefused() throws IOException {
    byte[] file = Samples.backupOf(Samples.randomKeys(new Random(1), 200));

    for (int seed = 0; seed < 200; seed++) {
      assertRefused(damaged(file, new Random(seed)), "seed " + seed);
    }
  }

  /** Without gzip's checks, the damage reaches the parser. Only changes to the layout may pass. */
  @Test
  void randomDamageToTheUnpackedTextIsRefusedOrChangesNoKey() throws IOException {
    byte[] text = Samples.unpacked(Samples.backupOf(Samples.KEYS)).getBytes(UTF_8);
    int refused = 0;

    for (int seed = 0; seed < 5_000; seed++) {
      try {
        assertThat(Samples.keysOf(damaged(text, new Random(seed)))).usingRecursiveComparison().isEqualTo(Samples.KEYS);
      } catch (BadFileException bad) {
        assertThat(bad).as("seed " + seed).hasMessageMatching("line \\d+: \\P{Cntrl}+")
            .hasMessageNotContainingAny("Source:", "Feature");
        refused++;
      }
    }
    assertThat(refused).isGreaterThan(4_950);
  }

  @Test
  void aWriterThatIsNotFinishedLeavesAFileThatIsRefused() throws IOException {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    try (BackupWriter writer = new BackupWriter(file, Samples.HEADER, Samples.ACCESS)) {
      for (SavedKey key : Samples.randomKeys(new Random(1), 500)) {
        writer.write(key);
      }
    }

    assertRefused(file.toByteArray(), "unfinished").hasMessageMatching("line \\d{3}: the file is truncated");
  }

  /** Replaces up to eight bytes by up to eight others. */
  private static byte[] damaged(byte[] file, Random random) {
    int at = random.nextInt(file.length);
    int rest = Math.min(file.length, at + random.nextInt(9));
    byte[] inserted = new byte[random.nextInt(9)];
    random.nextBytes(inserted);
    for (int i = 0; i < inserted.length && random.nextInt(4) > 0; i++) {
      inserted[i] = file[random.nextInt(file.length)];
    }
    byte[] damaged = ByteBuffer.allocate(at + inserted.length + file.length - rest)
        .put(file, 0, at).put(inserted).put(file, rest, file.length - rest).array();
    return Arrays.equals(damaged, file) ? damaged(file, random) : damaged;
  }

  private static AbstractThrowableAssert<?, ?> assertRefused(byte[] file, String damage) {
    return assertThat(catchThrowable(() -> Samples.keysOf(file))).as(damage).isInstanceOf(BadFileException.class)
        .hasMessageStartingWith("line ");
  }
}
