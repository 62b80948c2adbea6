package io.flotilla.kv.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.register.RegisterClient;
import io.flotilla.cluster.register.RegisterReply;
import io.flotilla.cluster.register.RegisterRequest;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class GuardedProposerTest {
  private static final RegisterRequest WRITE = new RegisterRequest.Delete("site", OptionalLong.empty());

  private static final class Silent implements RegisterClient {
    @Override
    public CompletionStage<RegisterReply> execute(RegisterRequest request) {
      return new CompletableFuture<>();
    }

    @Override
    public CompletionStage<RegisterReply> list() {
      return new CompletableFuture<>();
    }
  }

  @Test
  void itStartsOnceAtTheFirstCallAndEndsItsCallsWhenItCloses() {
    AtomicInteger starts = new AtomicInteger();
    GuardedProposer proposer = new GuardedProposer(() -> {
      starts.incrementAndGet();
      return new Silent();
    }, Runnable::run);
    assertThat(starts).hasValue(0);

    CompletionStage<RegisterReply> write = proposer.execute(WRITE);
    CompletionStage<RegisterReply> list = proposer.list();
    proposer.close();

    assertThat(starts).hasValue(1);
    assertThat(write).isCompletedWithValue(new RegisterReply.OutcomeUnknown());
    assertThat(list).isCompletedWithValueMatching(RegisterReply.NotApplied.class::isInstance);
    assertThat(proposer.execute(WRITE)).isCompletedExceptionally();
  }
}
