package io.flotilla.cluster.check;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.Background;
import io.flotilla.cluster.NodeAnswer;
import io.flotilla.cluster.NodeQuestions.Target;
import io.flotilla.cluster.check.CheckProtocol.GetHash;
import io.flotilla.cluster.check.CheckProtocol.HashReport;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.cluster.registry.GroupEntry;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.actor.RaftPeer;
import io.flotilla.raft.actor.ReplicaStatus;
import io.flotilla.raft.actor.StateHash;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Both sides of {@link CheckProtocol}. Thread-safe. */
record HashExchange(NodeContext node) {
  private static final Duration STATUS_LIMIT = Duration.ofSeconds(2);
  private static final Target<GetHash, HashReport> HASHES = Target.always(CheckProtocol.NAME, Duration.ofSeconds(3));

  Behavior<GetHash> serve(String version) {
    return Behaviors.receiveMessage(question -> {
      Background.watch("The report of a hash", statusOf(question.groupId()).thenAccept(status -> {
        Optional<Long> lastApplied = status.filter(own -> own.isRunning() && own.self().equals(question.replica()))
            .map(ReplicaStatus::lastApplied);
        StateHash hash = node.checks().hashOf(question.groupId(), question.replica());
        question.replyTo().tell(new HashReport(version, lastApplied, hash));
      }));
      return Behaviors.same();
    });
  }

  /** That of this node's replica. */
  private CompletionStage<Optional<ReplicaStatus>> statusOf(String groupId) {
    return Asks.maybeAsk(node.system(), node.localReplica(groupId), RaftPeer.GetStatus::new, STATUS_LIMIT);
  }

  CompletionStage<HashSurvey> survey(GroupEntry group, long index) {
    List<String> members = group.inForce().all().stream().filter(member -> !PeerId.isWitness(member)).toList();
    return Asks.gatherById(members, member -> ask(group, member)).thenApply(reports -> new HashSurvey(group, index, reports));
  }

  private CompletionStage<Optional<HashReport>> ask(GroupEntry group, String member) {
    return node.questions().ask(member, HASHES, replyTo -> new GetHash(group.id(), group.peer(member), replyTo))
        .thenApply(NodeAnswer::ifAnswered);
  }
}
