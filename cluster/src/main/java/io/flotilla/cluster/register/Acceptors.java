package io.flotilla.cluster.register;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.Background;
import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.NodeActors;
import io.flotilla.cluster.client.ClientTime;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.register.AcceptorProtocol.Answer;
import io.flotilla.cluster.register.AcceptorProtocol.Question;
import io.flotilla.raft.PeerId;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;

/** Reaches the acceptors from one node or client, and keeps the highest epoch that it has seen. Thread-safe. */
final class Acceptors {
  private static final Duration ANSWER_LIMIT = Duration.ofSeconds(1);

  private final ClientTime time;
  private final ClusterDirectory directory;
  private final NodeActors actors;
  private final EpochClient meta;
  private final AtomicReference<RegisterEpoch> epoch = new AtomicReference<>(RegisterEpoch.NONE);
  private final AtomicBoolean isAskingMeta = new AtomicBoolean();
  private final AtomicLong nextRefreshNanos;

  Acceptors(ClientTime time, ClusterDirectory directory, NodeActors actors, GroupClient groups) {
    this.time = time;
    this.directory = directory;
    this.actors = actors;
    this.meta = new EpochClient(groups);
    this.nextRefreshNanos = new AtomicLong(time.nanos());
  }

  ClientTime time() {
    return time;
  }

  EpochClient meta() {
    return meta;
  }

  RegisterEpoch epoch() {
    return epoch.get();
  }

  /** The epoch must be one that {@code meta} has committed. */
  void learn(RegisterEpoch seen) {
    epoch.updateAndGet(known -> seen.number() > known.number() ? seen : known);
  }

  void learnFrom(AcceptorProtocol.Reply reply) {
    if (reply.answer() instanceof Answer.OtherEpoch(var other)) {
      learn(other);
    }
  }

  /** Looks for a higher epoch, at most ten times a second. It creates the first one if there is none. */
  void refresh() {
    long dueNanos = nextRefreshNanos.get();
    if (time.until(dueNanos).isPositive() || !nextRefreshNanos.compareAndSet(dueNanos, time.nanos() + ClientTime.RETRY_PAUSE.toNanos())) {
      return;
    }
    askNodes(_ -> { });
    if (isAskingMeta.compareAndSet(false, true)) {
      Background.watch("The search for the registers' epoch",
          meta.readOrCreate().thenAccept(read -> read.ifPresent(this::learn)).whenComplete((_, _) -> isAskingMeta.set(false)));
    }
  }

  /** Returns the first epoch that a node reports, or else the answer of {@code meta}, if there is one. */
  CompletionStage<Optional<RegisterEpoch>> search() {
    CompletableFuture<Optional<RegisterEpoch>> fromNodes = new CompletableFuture<>();
    askNodes(found -> fromNodes.complete(Optional.of(found)));
    return meta.read().applyToEither(fromNodes, found -> {
      found.ifPresent(this::learn);
      return found;
    });
  }

  /** The nodes answer even while {@code meta} has no leader. */
  private void askNodes(Consumer<RegisterEpoch> onFound) {
    directory.latest().addresses().keySet().stream().filter(node -> !PeerId.isWitness(node)).forEach(node ->
        ask(node, RegisterEpoch.NONE, new Question.Count())
            .thenRun(() -> Optional.of(epoch()).filter(RegisterEpoch::exists).ifPresent(onFound)));
  }

  void tellAll(AcceptorProtocol.Ask ask) {
    for (String node : ask.epoch().nodes()) {
      directory.latest().addressOf(node).ifPresent(address -> actors.sendToService(address, AcceptorProtocol.NAME, ask));
    }
  }

  /** Empty if the node does not answer within a second. */
  CompletionStage<Optional<AcceptorProtocol.Reply>> ask(String node, RegisterEpoch in, Question question) {
    return on(node).map(acceptor -> Asks.<AcceptorProtocol.Ask, AcceptorProtocol.Reply>maybeAsk(time.system(), acceptor,
            replyTo -> new AcceptorProtocol.Ask(0, in, question, replyTo), ANSWER_LIMIT))
        .orElseGet(() -> completedFuture(Optional.empty()))
        .thenApply(reply -> {
          reply.ifPresent(this::learnFrom);
          return reply;
        });
  }

  private Optional<ActorRef<AcceptorProtocol.Ask>> on(String node) {
    return directory.latest().addressOf(node).map(address -> actors.service(address, AcceptorProtocol.NAME));
  }
}
