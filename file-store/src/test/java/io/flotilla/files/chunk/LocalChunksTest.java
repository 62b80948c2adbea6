package io.flotilla.files.chunk;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.files.platform.ChunkDisk;
import java.io.IOException;
import java.lang.reflect.Proxy;
import org.junit.jupiter.api.Test;

class LocalChunksTest {
  private long freeMebibytes;
  /** Only its free space is read. */
  private final ChunkDisk disk = (ChunkDisk) Proxy.newProxyInstance(ChunkDisk.class.getClassLoader(), new Class<?>[] {ChunkDisk.class},
      (_, _, _) -> freeMebibytes << 20);
  private final LocalChunks chunks = new LocalChunks(disk, 1 << 30, () -> false);

  @Test
  void aFullDiskHasRoomAgainOnlyWithAMargin() throws IOException {
    assertThat(isFullWith(1024)).isFalse();
    assertThat(isFullWith(1023)).isTrue();
    assertThat(isFullWith(1024 + 31)).isTrue();
    assertThat(isFullWith(1024 + 32)).isFalse();
    assertThat(isFullWith(1024)).isFalse();
  }

  private boolean isFullWith(long mebibytes) throws IOException {
    freeMebibytes = mebibytes;
    return chunks.isFull();
  }
}
