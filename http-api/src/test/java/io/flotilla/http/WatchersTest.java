package io.flotilla.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.net.Allowance;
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

  private final Watchers watchers = new Watchers(new Places(new ConnectionBudget(new Allowance.Fixed(1), new Allowance.Fixed(1), 2, 0)));

  @Test
  void aStreamCountsBeforeItStartsAndUntilItIsClosed() {
    Pieces stream = watchers.stream(new FakeConnection("alice"), SILENT);
    assertThatThrownBy(() -> watchers.stream(new FakeConnection("alice"), SILENT)).isInstanceOf(RefusedException.class);

    stream.close();
    assertThat(watchers.count()).isZero();
  }

  @Test
  void anotherUserDisplacesOneOfTwoLongPolls() {
    Watchers two = new Watchers(new Places(new ConnectionBudget(new Allowance.Fixed(1), new Allowance.Fixed(2), 3, 0)));
    FakeConnection newest = new FakeConnection("alice");
    CompletionStage<String> kept = two.await(new FakeConnection("alice"), CompletableFuture::new, "ended");
    CompletionStage<String> lost = two.await(newest, CompletableFuture::new, "ended");
    assertThat(two.await(new FakeConnection("bob"), CompletableFuture::new, "ended")).isNotDone();
    assertThat(kept).isNotDone();
    assertThat(lost).isCompletedWithValue("ended");
    assertThat(newest.awaitsResponse()).isFalse();
    assertThat(two.count()).isEqualTo(2);
    assertThatThrownBy(() -> two.checkRoom(new FakeConnection("bob"))).isInstanceOf(RefusedException.class);
  }

  @Test
  void aStopEndsTheStreams() {
    CompletionStage<Optional<byte[]>> next = watchers.stream(new FakeConnection("alice"), SILENT).next();
    watchers.stop();
    assertThat(next).isCompletedWithValue(Optional.empty());
  }
}
