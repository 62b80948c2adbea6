package io.flotilla.cluster.check;

import io.flotilla.codec.Since;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.actor.StateHash;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;

/** The question for the hash of a node's replica. */
public sealed interface CheckProtocol {
  /** The name of the answering actor under the user guardian. */
  String NAME = "hashes";

  @Since(5)
  record GetHash(String groupId, PeerId replica, ActorRef<HashReport> replyTo) implements CheckProtocol {}

  /**
   * The answer.
   *
   * @param version that of the node's program
   * @param lastApplied read before the hash. Empty if the replica does not run
   */
  @Since(5)
  record HashReport(String version, Optional<Long> lastApplied, StateHash hash) implements CheckProtocol {}
}
