package io.flotilla.kv.client;

import io.flotilla.cluster.register.RegisterClient;
import io.flotilla.cluster.register.RegisterReply;
import io.flotilla.cluster.register.RegisterRequest;
import io.flotilla.kv.call.OpenCalls;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** A client's own proposer for registers. It starts with the first call, and its calls end when the client does. */
final class GuardedProposer implements RegisterClient {
  private static final RegisterReply UNANSWERED_READ = new RegisterReply.NotApplied(RegisterReply.Reason.NO_QUORUM);

  private final Supplier<RegisterClient> start;
  private final OpenCalls calls;
  private Optional<RegisterClient> started = Optional.empty();

  GuardedProposer(Supplier<RegisterClient> start, Executor callbacks) {
    this.calls = new OpenCalls(callbacks);
    this.start = start;
  }

  @Override
  public CompletionStage<RegisterReply> execute(RegisterRequest request) {
    RegisterReply cutOff = request instanceof RegisterRequest.Get ? UNANSWERED_READ : new RegisterReply.OutcomeUnknown();
    return calls.make(() -> proposer().execute(request), OpenCalls::refusal, cutOff);
  }

  @Override
  public CompletionStage<RegisterReply> list() {
    return calls.make(() -> proposer().list(), OpenCalls::refusal, UNANSWERED_READ);
  }

  /** Ends the calls in progress, and fails all later ones. */
  void close() {
    calls.close();
  }

  private synchronized RegisterClient proposer() {
    if (started.isEmpty()) {
      started = Optional.of(start.get());
    }
    return started.get();
  }
}
