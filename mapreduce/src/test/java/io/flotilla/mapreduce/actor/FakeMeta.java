package io.flotilla.mapreduce.actor;

import io.flotilla.cluster.registry.MetaSection;
import io.flotilla.raft.Membership;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.actor.RaftClientProtocol.Replies;
import io.flotilla.raft.actor.RaftClientProtocol.Reply;
import io.flotilla.raft.actor.RaftClientProtocol.Request;
import io.flotilla.raft.actor.RaftClientProtocol.Requests;
import io.flotilla.raft.actor.RaftPeer;
import io.flotilla.raft.actor.ReplicaStatus;
import io.flotilla.raft.machine.SectionedStateMachine;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A fake group {@code meta} with a single log. The test chooses the node whose replica leads. */
final class FakeMeta {
  private final SectionedStateMachine machine =
      new SectionedStateMachine(new JobsStateMachine(), Map.of(MetaSection.JOBS.tag(), new JobsStateMachine()));
  private volatile String leader = "";
  private volatile boolean silent;

  void lead(String node) {
    leader = node;
  }

  /** Applies proposals, but sends no replies. */
  void beSilent(boolean isSilent) {
    silent = isSilent;
  }

  Behavior<RaftPeer.Command> replica(String node) {
    return Behaviors.receiveMessage(command -> {
      switch (command) {
        case RaftPeer.GetStatus(var replyTo) -> replyTo.tell(new ReplicaStatus("meta", PeerId.of(node),
            leader.equals(node) ? "leader" : "follower", Optional.empty(), 1, 0, 0, 0, 0, Membership.NONE, true, 0, 0, 0, 0));
        case Requests(var requests, var replyTo) -> answer(node, requests, replyTo);
        default -> throw new IllegalStateException("unexpected " + command);
      }
      return Behaviors.same();
    });
  }

  private void answer(String node, List<Request> requests, ActorRef<Replies> replyTo) {
    List<Reply> replies = requests.stream().map(request -> leader.equals(node) ? carryOut(request)
        : new Reply.NotLeader(request.requestId())).toList();
    if (!silent) {
      replyTo.tell(new Replies(replies));
    }
  }

  private synchronized Reply carryOut(Request request) {
    return switch (request) {
      case Request.Propose(var id, var command, _) -> new Reply.Applied(id, 1, machine.apply(1, 0, command));
      case Request.Read(var id, _, _, var waitMillis) when waitMillis > 0 -> new Reply.NotYet(id);
      case Request.Read(var id, _, var query, _) -> new Reply.Answered(id, machine.query(query).orElseThrow());
      case Request.AskWhetherLeader _, Request.IndexedRead _, Request.ProposeFrom _, Request.AnswerEarly _ ->
          throw new IllegalStateException("unexpected " + request);
    };
  }
}
