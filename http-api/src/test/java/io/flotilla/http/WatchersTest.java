package io.flotilla.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.net.Quota;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class WatchersTest {
  private static final Pieces SILENT = new Pieces() {
    @Override
    public CompletionStage<Optional<byte[]>> next() {
      return new CompletableFuture<>();
    }

    @Override
    public void close() {}
  };

  private final Watchers watchers = new Watchers(new Places(new ConnectionBudget(new Quota.Fixed(1), new Quota.Fixed(1), 2, 0)));

  @Test
  void aStreamCountsBeforeItStartsAndUntilItIsClosed() {
    Pieces stream = watchers.stream(SILENT);
    assertThatThrownBy(() -> watchers.stream(SILENT)).isInstanceOf(RefusedException.class);

    stream.close();
    assertThat(watchers.count()).isZero();
  }

  @Test
  void aStopEndsTheStreams() {
    CompletionStage<Optional<byte[]>> next = watchers.stream(SILENT).next();
    watchers.stop();
    assertThat(next).isCompletedWithValue(Optional.empty());
  }
}
