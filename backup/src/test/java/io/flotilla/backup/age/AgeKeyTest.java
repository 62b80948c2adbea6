package io.flotilla.backup.age;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.backup.BadFileException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AgeKeyTest {
  private static final int CHUNK = 64 << 10;
  private static final int STORED_CHUNK = CHUNK + 16;
  private static final String KEY_FILE = AgeKey.newKeyFile();

  private final Random random = new Random(1);
  private AgeKey key;

  @BeforeEach
  void readKey() throws IOException {
    key = AgeKey.parse(KEY_FILE);
  }

  /** The library reads the header with the first chunk, so files of about that size take other paths. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1, CHUNK - 185, CHUNK - 184, CHUNK - 183, CHUNK - 1, CHUNK, CHUNK + 1, 2 * CHUNK, 3 * CHUNK + 7})
  void aFileAndEachOfItsRangesComeBack(int size) throws IOException {
    byte[] plain = randomBytes(size);
    byte[] file = encrypted(plain);

    assertThat(key.plainBytesOf(file)).isEqualTo(plain);
    assertThat(AgeRanges.plainSizeOf(file.length)).isEqualTo(size);
    for (int round = 0; round < 60; round++) {
      int from = nearChunkEnd();
      int length = nearChunkEnd();
      assertThat(rangeOf(file, from, length)).as("%d bytes from %d", length, from)
          .isEqualTo(Arrays.copyOfRange(plain, Math.min(from, size), Math.min(from + length, size)));
    }
  }

  @Test
  void eachFlippedBitAndEachCutOfASmallFileIsRefused() throws IOException {
    byte[] file = encrypted(randomBytes(20));
    for (int at = 0; at < file.length; at++) {
      byte[] flipped = file.clone();
      flipped[at] ^= (byte) (1 << random.nextInt(Byte.SIZE));
      assertRefused(flipped);
      assertRefused(Arrays.copyOf(file, at));
    }
  }

  @Test
  void chunksThatAreDroppedAddedOrSwappedAreRefused() throws IOException {
    byte[] file = encrypted(randomBytes(3 * CHUNK));
    byte[] swapped = file.clone();
    System.arraycopy(file, AgeRanges.HEADER_BYTES, swapped, AgeRanges.HEADER_BYTES + STORED_CHUNK, STORED_CHUNK);
    for (byte[] changed : List.of(swapped, Arrays.copyOf(file, file.length - STORED_CHUNK), Arrays.copyOf(file, file.length + 1))) {
      assertRefused(changed);
      assertThatThrownBy(() -> rangeOf(changed, 0, 3 * CHUNK)).isInstanceOf(BadFileException.class);
    }
  }

  @Test
  void anotherKeyAndAPlainFileAreNamed() throws IOException {
    byte[] file = encrypted(new byte[1]);
    assertThatThrownBy(() -> AgeKey.parse(AgeKey.newKeyFile()).plainBytesOf(file)).hasMessageContaining("another key");
    assertThatThrownBy(() -> key.plainBytesOf(new byte[300])).hasMessageContaining("not encrypted");
  }

  @Test
  void aChangedKeyFileIsRefusedWithoutItsTextOrHasTheSameKey() throws IOException {
    byte[] file = encrypted(new byte[1]);
    String secret = KEY_FILE.lines().toList().getLast();
    for (int round = 0; round < 400; round++) {
      int at = random.nextInt(secret.length() + 1);
      String changed = secret.substring(0, at) + List.of("", "Q", "q", " ", "\n", "#", "1", "é").get(random.nextInt(8))
          + secret.substring(Math.min(secret.length(), at + random.nextInt(3)));
      AgeKey read;
      try {
        read = AgeKey.parse(changed);
      } catch (BadFileException refused) {
        assertThat(refused).hasMessageNotContaining(secret.substring(20, 30));
        continue;
      }
      assertThat(read.plainBytesOf(file)).hasSize(1);
    }
  }

  private void assertRefused(byte[] file) {
    assertThatThrownBy(() -> key.plainBytesOf(file)).isInstanceOf(BadFileException.class);
  }

  private int nearChunkEnd() {
    return Math.max(0, CHUNK * random.nextInt(5) + (random.nextBoolean() ? random.nextInt(3) - 1 : random.nextInt(CHUNK)));
  }

  private byte[] rangeOf(byte[] file, int from, int length) throws IOException {
    return key.rangesOf(Arrays.copyOf(file, AgeRanges.HEADER_BYTES)).read((start, bytes) ->
        Arrays.copyOfRange(file, (int) Math.min(start, file.length), (int) Math.min(start + bytes, file.length)), from, length);
  }

  private byte[] encrypted(byte[] plain) throws IOException {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    try (OutputStream out = key.writing(file)) {
      out.write(plain);
    }
    return file.toByteArray();
  }

  private byte[] randomBytes(int size) {
    byte[] bytes = new byte[size];
    random.nextBytes(bytes);
    return bytes;
  }
}
