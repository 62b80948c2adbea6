package io.flotilla.persistence.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOError;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ParallelReadsTest {
  private static final List<byte[]> KEYS = Collections.nCopies(2_000, new byte[] {1});

  /** Damage must stop the replica, so its type must not change on the way. */
  @Test
  void theCallerGetsTheErrorOfAHelper() {
    IOError damage = new IOError(new IOException("damaged"));
    Thread caller = Thread.currentThread();
    CompletableFuture<byte[]> helperHasRead = new CompletableFuture<byte[]>().orTimeout(30, TimeUnit.SECONDS);
    assertThatThrownBy(() -> ParallelReads.readAll(KEYS, key -> {
      if (Thread.currentThread().equals(caller)) {
        return helperHasRead.join();
      }
      helperHasRead.complete(key);
      throw damage;
    })).isSameAs(damage);
  }

  @Test
  void aHangingDiskDoesNotDelayAnotherCaller() {
    CompletableFuture<byte[]> hangs = new CompletableFuture<>();
    CompletableFuture<byte[]> disk = new CompletableFuture<byte[]>().orTimeout(30, TimeUnit.SECONDS);
    CompletableFuture<byte[][]> stuck = CompletableFuture.supplyAsync(() -> ParallelReads.readAll(KEYS, key -> {
      hangs.complete(key);
      return disk.join();
    }));
    byte[] key = hangs.join();
    assertThat(List.of(ParallelReads.readAll(KEYS, same -> same))).isEqualTo(KEYS);
    assertThat(stuck).isNotDone();
    disk.complete(key);
    assertThat(List.of(stuck.join())).isEqualTo(KEYS);
  }
}
