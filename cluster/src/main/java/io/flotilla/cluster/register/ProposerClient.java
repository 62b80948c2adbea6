package io.flotilla.cluster.register;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.NodeActors;
import io.flotilla.cluster.client.ClientTime;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.register.AcceptorProtocol.ListedName;
import io.flotilla.cluster.register.RegisterReply.Reason;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Props;

/** A client that is its own proposer, on a node or in another JVM. It checks and limits the requests. */
public final class ProposerClient implements RegisterClient {
  private static final int MAX_REQUESTS = 1024;
  private static final long FIRST_VERSION = 1;
  /** A list may have megabytes, so it counts as this many requests. */
  private static final int WEIGHT_OF_LIST = 32;
  private static final Duration EPOCH_POLL = Duration.ofMillis(10);

  private final Acceptors acceptors;
  private final ClientTime time;
  private final ActorRef<ProposerActor.Command> proposer;
  private final Duration limit;
  private final Semaphore room = new Semaphore(MAX_REQUESTS);

  ProposerClient(Acceptors acceptors, ActorRef<ProposerActor.Command> proposer, Duration limit) {
    this.acceptors = acceptors;
    this.time = acceptors.time();
    this.proposer = proposer;
    this.limit = limit;
  }

  /** Starts a proposer outside the nodes, which ends with the actor system. Its first request needs a leader of {@code meta}. */
  public static RegisterClient start(ClientTime time, ClusterDirectory directory, NodeActors actors, GroupClient groups,
      Duration requestLimit) {
    Acceptors acceptors = new Acceptors(time, directory, actors, groups);
    return new ProposerClient(acceptors, time.system().systemActorOf(
        ProposerActor.create(acceptors, new SecureRandom(), RegisterEvents.NONE), "register-proposer-" + UUID.randomUUID(), Props.empty()),
        requestLimit);
  }

  @Override
  public CompletionStage<RegisterReply> execute(RegisterRequest request) {
    return execute(request, FIRST_VERSION);
  }

  /** A put gives its register at least this version. After a restore, that is above all earlier ones. */
  CompletionStage<RegisterReply> execute(RegisterRequest request, long leastVersion) {
    Optional<RegisterReply> refusal = request.refusal();
    return refusal.isPresent() ? completedFuture(refusal.get())
        : admit(1, () -> runWithEpoch(request, leastVersion, time.nanos()));
  }

  @Override
  public CompletionStage<RegisterReply> list() {
    return admit(WEIGHT_OF_LIST, () -> listUntil(time.nanos() + limit.toNanos()));
  }

  /** Runs a round that changes nothing. The sweep limits the number of these itself. */
  CompletionStage<Proposer.Finish> rewrite(String name) {
    return run(new RegisterRequest.Get(name), true, FIRST_VERSION, time.nanos() + limit.toNanos());
  }

  private CompletionStage<RegisterReply> admit(int weight, Supplier<CompletionStage<RegisterReply>> work) {
    return room.tryAcquire(weight) ? work.get().whenComplete((_, _) -> room.release(weight))
        : notApplied(Reason.OVERLOADED);
  }

  private CompletionStage<RegisterReply> runWithEpoch(RegisterRequest request, long leastVersion, long startNanos) {
    long untilNanos = startNanos + limit.toNanos();
    if (acceptors.epoch().exists()) {
      return run(request, false, leastVersion, untilNanos).thenApply(Proposer.Finish::reply);
    }
    if (time.until(untilNanos).isZero()) {
      return notApplied(Reason.NO_QUORUM);
    }
    acceptors.refresh();
    return time.after(EPOCH_POLL).thenCompose(_ -> runWithEpoch(request, leastVersion, startNanos));
  }

  private CompletionStage<Proposer.Finish> run(RegisterRequest request, boolean isSweep, long leastVersion,
      long untilNanos) {
    CompletableFuture<Proposer.Finish> result = new CompletableFuture<>();
    proposer.tell(new ProposerActor.Run(request, isSweep, leastVersion, untilNanos, result));
    return result;
  }

  private CompletionStage<RegisterReply> listUntil(long untilNanos) {
    if (time.until(untilNanos).isZero()) {
      return notApplied(Reason.NO_QUORUM);
    }
    RegisterEpoch epoch = acceptors.epoch();
    if (!epoch.exists()) {
      return listWithoutEpoch(untilNanos);
    }
    return Listing.ofQuorum(acceptors, epoch).thenCompose(listed -> {
      if (listed.isPresent()) {
        List<String> names = listed.get().stream().filter(ListedName::hasValue).map(ListedName::name).toList();
        return completedFuture(new RegisterReply.Listed(names, epoch.nodes(), epoch.number()));
      }
      acceptors.refresh();
      return time.after(EPOCH_POLL).thenCompose(_ -> listUntil(untilNanos));
    });
  }

  /** A list does not create the first epoch, because backups and the console ask for it in every cluster. */
  private CompletionStage<RegisterReply> listWithoutEpoch(long untilNanos) {
    return acceptors.search().thenCompose(found -> {
      if (found.isEmpty() || found.get().exists()) {
        return time.after(EPOCH_POLL).thenCompose(_ -> listUntil(untilNanos));
      }
      return acceptors.meta().successorOf(RegisterEpoch.NONE)
          .thenApply(first -> new RegisterReply.Listed(List.of(), first.orElse(RegisterEpoch.NONE).nodes(), 0));
    });
  }

  private static CompletionStage<RegisterReply> notApplied(Reason reason) {
    return completedFuture(new RegisterReply.NotApplied(reason));
  }
}
