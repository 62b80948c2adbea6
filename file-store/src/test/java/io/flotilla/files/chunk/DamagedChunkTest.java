package io.flotilla.files.chunk;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.files.namespace.Piece;
import io.flotilla.files.platform.ChunkDisk;
import io.flotilla.files.process.ChunkFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DamagedChunkTest {
  private static final Piece PIECE = new Piece(7, ChunkHeader.BYTES, 2 * Piece.BLOCK_BYTES + 100);

  private final Random random = new Random(1);
  @TempDir Path folder;

  /** The rounds rebuild a chunk that is a suspect, or whose header cannot be read. */
  @Test
  void aFlippedBitACutOrAMissingFileIsNoticedAndGivesNoWrongByte() throws IOException {
    ChunkDisk disk = ChunkFolder.open(folder);
    byte[] blocks = write(disk);
    Path file = folder.resolve("7/7.chunk");
    byte[] intact = Files.readAllBytes(file);
    for (int i = 0; i < 200; i++) {
      Files.write(file, intact);
      damage(file, intact.clone());
      LocalChunks chunks = new LocalChunks(disk, 0, () -> false);
      byte[] read = Blocks.newGroupBuffer();
      int good = Piece.storedBytes(chunks.read(PIECE, read, 0).orElseThrow());
      assertThat(Arrays.mismatch(read, 0, good, blocks, 0, good)).isNegative();
      assertThat(chunks.suspects().contains(PIECE.chunk())).isEqualTo(good < PIECE.storedBytes());
      assertThat(good < PIECE.storedBytes() || chunks.storedBytes(PIECE.chunk()).isEmpty()).as("damage %d is noticed", i).isTrue();
    }
  }

  private byte[] write(ChunkDisk disk) throws IOException {
    byte[] blocks = new byte[PIECE.storedBytes()];
    random.nextBytes(blocks);
    Blocks.addHeaders(PIECE, blocks);
    try (ChunkDisk.NewFile file = disk.create(PIECE.chunk())) {
      file.write(0, new ChunkHeader(PIECE.chunk(), ChunkHeader.ALL).encode(), ChunkHeader.BYTES);
      file.write(PIECE.offset(), blocks, blocks.length);
    }
    return blocks;
  }

  private void damage(Path file, byte[] bytes) throws IOException {
    int position = random.nextInt(random.nextBoolean() ? 2 * ChunkHeader.BYTES : bytes.length);
    bytes[position] ^= (byte) (1 << random.nextInt(Byte.SIZE));
    Files.write(file, random.nextBoolean() ? bytes : Arrays.copyOf(bytes, position));
    if (random.nextInt(20) == 0) {
      Files.delete(file);
    }
  }
}
