package io.flotilla.simulation.raft;

import io.flotilla.raft.PeerId;
import io.flotilla.raft.actor.RaftClientProtocol.Replies;
import io.flotilla.raft.actor.RaftClientProtocol.Reply;
import io.flotilla.raft.actor.RaftClientProtocol.Request;
import io.flotilla.raft.actor.RaftClientProtocol.Requests;
import io.flotilla.raft.actor.RaftPeer;
import io.flotilla.simulation.world.World;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Intercepts the requests to one incarnation of a replica, and records what the replica acknowledges. A reply counts when the replica sends it,
 * even if it never reaches the client.
 */
public final class Acknowledgements {
  private final World world;
  private final GroupWatch watch;
  private final PeerId peer;
  private final ActorRef<Object> replica;
  private final IdentityHashMap<ActorRef<Replies>, Client> clients = new IdentityHashMap<>();
  private final Map<Long, Asked> waiting = new LinkedHashMap<>();
  private long asked;

  /** {@code number} is a key of {@code waiting}. */
  private record Open(long number, LongConsumer check) {}

  /** A request that needs an answer, unless the replica restarts. It can restart while its node keeps running. */
  private record Asked(Object what, int start) {}

  public Acknowledgements(World world, GroupWatch watch, PeerId peer, ActorRef<?> replica) {
    this.world = world;
    this.watch = watch;
    this.peer = peer;
    this.replica = replica.unsafeUpcast();
  }

  /** The address that other actors must use instead of the replica's. */
  public ActorRef<Object> door() {
    return world.ref("door", message -> replica.tell(switch (message) {
      case Requests requests -> noted(requests);
      case RaftPeer.ChangeMembership change ->
          new RaftPeer.ChangeMembership(change.voters(), change.learners(), answered(note(change), change.replyTo()));
      case RaftPeer.TransferLeadership transfer ->
          new RaftPeer.TransferLeadership(transfer.target(), answered(note(transfer), transfer.replyTo()));
      default -> message;
    }));
  }

  private long note(Object what) {
    waiting.put(++asked, new Asked(what, watch.starts(peer)));
    return asked;
  }

  private <T> ActorRef<T> answered(long number, ActorRef<T> original) {
    return world.ref("answered", answer -> {
      waiting.remove(number);
      original.tell(answer);
    });
  }

  private Requests noted(Requests requests) {
    Client client = clients.computeIfAbsent(requests.replyTo(), Client::new);
    requests.requests().forEach(client::onRequest);
    return new Requests(requests.requests(), client.replyTo);
  }

  /** Returns the check of the index in the request's reply. */
  private LongConsumer beginCheck(Request request) {
    return switch (request) {
      case Request.Propose propose -> index -> watch.onAcknowledged(index, propose.command());
      case Request.ProposeFrom from -> {
        watch.onProposed(from);
        yield beginCheck(from.propose());
      }
      case Request.IndexedRead indexed when indexed.read().mode() != Request.ReadMode.STALE -> watch.onReadArrived();
      case Request.IndexedRead _, Request.Read _, Request.AskWhetherLeader _, Request.AnswerEarly _ -> _ -> { };
    };
  }

  /** The unanswered requests of one sender. */
  private final class Client {
    private final Map<Long, Open> requests = new HashMap<>();
    private final ActorRef<Replies> replyTo;
    private long runId;

    Client(ActorRef<Replies> original) {
      replyTo = world.ref("acknowledged", replies -> {
        replies.replies().forEach(this::onReply);
        original.tell(replies);
      });
    }

    void onRequest(Request request) {
      if (request instanceof Request.AnswerEarly ask) {
        runId = ask.runId();
      }
      requests.computeIfAbsent(request.requestId(), _ -> new Open(note(request), beginCheck(request)));   // unless it is a retry
    }

    private void onReply(Reply reply) {
      Open request = requests.remove(reply.requestId());
      if (request != null) {
        waiting.remove(request.number);
      }
      if (reply instanceof Reply.Applied(long replyId, long index, _)) {
        if (Request.AnswerEarly.isEarly(reply)) {
          watch.onAnsweredEarly(peer, runId, Request.AnswerEarly.flip(replyId), index);
        } else if (request != null) {
          request.check.accept(index);
        }
      }
    }
  }

  /** The requests that the replica has received since its last start and not yet answered. */
  public List<Object> unanswered() {
    return waiting.values().stream().filter(question -> question.start == watch.starts(peer)).map(Asked::what).toList();
  }
}
