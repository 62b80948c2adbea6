package io.flotilla.kv.client;

import io.flotilla.cluster.register.RegisterClient;
import io.flotilla.kv.Claim;
import io.flotilla.kv.Contender;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvAnswer;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.SessionStamp;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** A client whose actor system can stop. It passes each request through {@link #guard}, because a stopped system never replies. */
public abstract class GuardedClient implements KvClient {
  private static final KvReply UNKNOWN = new KvReply.OutcomeUnknown();

  private final KvClient client;
  private final GuardedProposer proposer;

  /** {@code startProposer} is called once, at the first use of a register. */
  protected GuardedClient(KvClient client, Supplier<RegisterClient> startProposer, Executor callbacks) {
    this.client = client;
    this.proposer = new GuardedProposer(startProposer, callbacks);
  }

  /** Sends the request, or fails. If the system stops meanwhile, the result is {@code cutOff}. */
  protected abstract <T> CompletionStage<T> guard(Supplier<CompletionStage<T>> request, T cutOff);

  private CompletionStage<KvReply> guardReply(Supplier<CompletionStage<KvReply>> request) {
    return guard(request, UNKNOWN);
  }

  @Override
  public CompletionStage<KvReply> execute(KvRequest request) {
    return guardReply(() -> client.execute(request));
  }

  @Override
  public CompletionStage<KvReply> execute(KvRequest.Write write, SessionStamp stamp) {
    return guardReply(() -> client.execute(write, stamp));
  }

  @Override
  public CompletionStage<KvReply> execute(KvRequest.Batch batch, Claim claim) {
    return guardReply(() -> client.execute(batch, claim));
  }

  @Override
  public CompletionStage<KvAnswer> ask(KvRequest request) {
    return guard(() -> client.ask(request), UNKNOWN);
  }

  @Override
  public CompletionStage<KvAnswer> ask(KvRequest.Write write, SessionStamp stamp) {
    return guard(() -> client.ask(write, stamp), UNKNOWN);
  }

  @Override
  public CompletionStage<KvAnswer> refuse(Key firstKey, SessionStamp stamp, KvReply refusal) {
    return guard(() -> client.refuse(firstKey, stamp, refusal), UNKNOWN);
  }

  @Override
  public Contender newContender() {
    Contender contender = client.newContender();
    return new Contender() {
      @Override
      public CompletionStage<KvReply> get(Key key) {
        return guardReply(() -> contender.get(key));
      }

      @Override
      public boolean isDoomed() {
        return contender.isDoomed();
      }

      @Override
      public CompletionStage<KvReply> commit(KvRequest.Batch batch, boolean yields) {
        return guardReply(() -> contender.commit(batch, yields));
      }

      @Override
      public void end() {
        contender.end();
      }
    };
  }

  @Override
  public Optional<RegisterClient> registerProposer() {
    return Optional.of(proposer);
  }

  @Override
  public void close() {
    proposer.close();
    client.close();
  }
}
