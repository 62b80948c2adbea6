package io.flotilla.http;

import io.flotilla.cluster.register.RegisterClient;
import io.flotilla.cluster.register.RegisterReply;
import io.flotilla.cluster.register.RegisterRequest;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;

/** Records the valid requests, and gives the reply that a test has set. */
final class FakeRegisters implements RegisterClient {
  final List<RegisterRequest> requests = new CopyOnWriteArrayList<>();
  volatile RegisterReply reply = new RegisterReply.NotApplied(RegisterReply.Reason.NO_QUORUM);

  @Override
  public CompletionStage<RegisterReply> execute(RegisterRequest request) {
    return CompletableFuture.completedFuture(request.refusal().orElseGet(() -> {
      requests.add(request);
      return reply;
    }));
  }

  @Override
  public CompletionStage<RegisterReply> list() {
    return CompletableFuture.completedFuture(reply);
  }
}
