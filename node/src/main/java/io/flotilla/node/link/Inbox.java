package io.flotilla.node.link;

import io.flotilla.cluster.register.AcceptorProtocol;
import io.flotilla.persistence.kryo.KryoSerializer;
import io.flotilla.persistence.kryo.MessageRefusal;
import io.flotilla.raft.actor.RaftClientProtocol.Requests;
import io.flotilla.raft.actor.RaftGroupSettings;
import io.netty.handler.codec.CorruptedFrameException;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Delivers the messages that arrive on links. A request gets a local reply address, whose actor sends the replies back
 * over the link. Thread-safe.
 */
final class Inbox {
  /** Sends a message to the actor with this path on a node. False if there is no link that can take it. */
  @FunctionalInterface
  interface Sender {
    boolean maybeSend(String address, String receiver, Object message);
  }

  /** Each start of another node brings two or three. The one that was unused for the longest time makes room. */
  private static final int MAX_REPLY_ACTORS = 4096;

  private enum Stop { INSTANCE }

  private final ActorSystem<?> system;
  private final KryoSerializer serializer;
  private final ActorRefResolver resolver;
  private final Sender sender;
  private final String ownSystem;
  /** By the remote reply address, in the order of their use. */
  private final SequencedMap<ActorRef<?>, ActorRef<Object>> replyActors = new LinkedHashMap<>();
  private long spawned;

  Inbox(ActorSystem<?> system, Sender sender) {
    this.system = system;
    this.sender = sender;
    serializer = KryoSerializer.of(system);
    resolver = ActorRefResolver.get(system);
    ownSystem = system.address().toString();
  }

  /** Throws if the bytes are not a message, or belong to another cluster. */
  void deliver(String from, Frame.Message frame) {
    if (!frame.receiver().startsWith("/")) { // Otherwise the text would continue this node's port, and name another node.
      throw new CorruptedFrameException("the receiver of a message must be a path");
    }
    try {
      Object message = serializer.fromMessage(frame.content());
      resolver.resolveActorRef(ownSystem + frame.receiver()).tell(withLocalReplyAddress(from, message));
    } catch (MessageRefusal refusal) {
      if (!refusal.isExpected()) {
        throw refusal;
      }
    }
  }

  private Object withLocalReplyAddress(String from, Object message) {
    return switch (message) {
      case Requests(var requests, var replyTo) -> new Requests(requests, replyActorFor(from, replyTo).narrow());
      case AcceptorProtocol.Ask(var id, var epoch, var question, var replyTo) ->
          new AcceptorProtocol.Ask(id, epoch, question, replyActorFor(from, replyTo).narrow());
      default -> message;
    };
  }

  private synchronized ActorRef<Object> replyActorFor(String from, ActorRef<?> replyTo) {
    ActorRef<Object> actor = replyActors.get(replyTo);
    if (actor == null) {
      actor = system.systemActorOf(forwarding(from, replyTo.unsafeUpcast()), "link-replies-" + ++spawned,
          DispatcherSelector.fromConfig(RaftGroupSettings.DISPATCHER));
    }
    replyActors.putLast(replyTo, actor);
    if (replyActors.size() > MAX_REPLY_ACTORS) {
      replyActors.pollFirstEntry().getValue().tell(Stop.INSTANCE);
    }
    return actor;
  }

  /** The receiver keeps its uid. Otherwise a restarted router could take an old reply for that of a new request. */
  private Behavior<Object> forwarding(String from, ActorRef<Object> replyTo) {
    String receiver = replyTo.path().toSerializationFormat().substring(replyTo.path().address().toString().length());
    return Behaviors.receiveMessage(reply -> {
      if (reply instanceof Stop) {
        return Behaviors.stopped();
      }
      if (!sender.maybeSend(from, receiver, reply)) {
        replyTo.tell(reply);
      }
      return Behaviors.same();
    });
  }
}
