package io.flotilla.cluster.check;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.Background;
import io.flotilla.cluster.check.CheckProtocol.GetHash;
import io.flotilla.cluster.check.CheckProtocol.HashReport;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.cluster.node.NodeHealth;
import io.flotilla.cluster.registry.GroupEntry;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.actor.RaftPeer;
import io.flotilla.raft.actor.ReplicaStatus;
import io.flotilla.raft.actor.StateHash;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Both sides of {@link CheckProtocol}. Thread-safe. */
record HashExchange(NodeContext node) {
  private static final Duration STATUS_LIMIT = Duration.ofSeconds(2);
  private static final Duration ASK_LIMIT = Duration.ofSeconds(3);

  Behavior<GetHash> serve(String version) {
    return Behaviors.receiveMessage(question -> {
      Background.watch("The report of a hash", statusOf(question.groupId()).thenAccept(status -> {
        Optional<Long> lastApplied = status.filter(own -> own.isRunning() && own.self().equals(question.replica()))
            .map(ReplicaStatus::lastApplied);
        StateHash hash = NodeHealth.checksOf(node).hashOf(question.groupId(), question.replica());
        question.replyTo().tell(new HashReport(version, lastApplied, hash));
      }));
      return Behaviors.same();
    });
  }

  /** That of this node's replica. */
  CompletionStage<Optional<ReplicaStatus>> statusOf(String groupId) {
    return Asks.maybeAsk(node.system(), node.localReplica(groupId), RaftPeer.GetStatus::new, STATUS_LIMIT);
  }

  CompletionStage<HashSurvey> survey(GroupEntry group, long index) {
    return Asks.gather(group.inForce().all().stream().filter(member -> !PeerId.isWitness(member))
        .map(member -> ask(group, member).thenApply(report -> Map.entry(member, report))))
        .thenApply(answers -> {
          SortedMap<String, Optional<HashReport>> reports = new TreeMap<>();
          answers.forEach(answer -> reports.put(answer.getKey(), answer.getValue()));
          return new HashSurvey(group, index, reports);
        });
  }

  private CompletionStage<Optional<HashReport>> ask(GroupEntry group, String member) {
    Optional<String> address = node.directory().latest().addressOf(member);
    if (address.isEmpty()) {
      return completedFuture(Optional.empty());
    }
    ActorRef<GetHash> there = node.actors().service(address.get(), CheckProtocol.NAME);
    return Asks.<GetHash, HashReport>maybeAsk(node.system(), there,
        replyTo -> new GetHash(group.id(), group.peer(member), replyTo), ASK_LIMIT);
  }
}
