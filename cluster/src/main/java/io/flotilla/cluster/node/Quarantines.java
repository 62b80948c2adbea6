package io.flotilla.cluster.node;

import io.flotilla.cluster.NodeQuestions;
import io.flotilla.cluster.NodeQuestions.Target;
import io.flotilla.cluster.host.GroupManager;
import io.flotilla.cluster.host.GroupManager.QuarantineOutcome;
import io.flotilla.cluster.host.GroupManager.QuarantineReplica;
import io.flotilla.codec.Level;
import io.flotilla.raft.PeerId;
import java.time.Duration;
import java.util.concurrent.CompletionStage;

/** Asks nodes to quarantine their replicas. Thread-safe. */
public record Quarantines(NodeQuestions questions) {
  private static final Target<QuarantineReplica, QuarantineOutcome> MANAGER =
      Target.since(Level.FLOOR, GroupManager.NAME, Duration.ofSeconds(5));

  /**
   * Stops a replica of any node permanently, and keeps its data. It can be repeated.
   *
   * @param reason a clause about the replica, such as "it has lost entries"
   * @return true once the replica is durably marked and has stopped. False if its node does not have it, does not answer
   *     in time, or cannot be asked at the cluster's level
   */
  public CompletionStage<Boolean> request(String groupId, PeerId replica, String reason) {
    return questions.ask(replica.node(), MANAGER, replyTo -> new QuarantineReplica(groupId, replica, reason, replyTo))
        .thenApply(answer -> answer.ifAnswered().map(QuarantineOutcome::isQuarantined).orElse(false));
  }
}
