package io.flotilla.files.stream;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class UnsyncedBytesTest {
  @Test
  void theBytesOfAllUploadsCountUntilTheyAreSynced() {
    UnsyncedBytes unsynced = new UnsyncedBytes(100);
    CompletableFuture<Void> first = new CompletableFuture<>();
    unsynced.countUntil(first, 60);
    assertThat(unsynced.isAtLimit()).isFalse();
    unsynced.countUntil(new CompletableFuture<>(), 60);
    assertThat(unsynced.isAtLimit()).isTrue();
    first.complete(null);
    assertThat(unsynced.isAtLimit()).isFalse();
  }
}
