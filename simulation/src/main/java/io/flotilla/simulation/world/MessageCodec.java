package io.flotilla.simulation.world;

import io.flotilla.cluster.client.ViewProtocol;
import io.flotilla.cluster.host.GroupManager;
import io.flotilla.cluster.planner.Planner;
import io.flotilla.cluster.planner.Reporter;
import io.flotilla.cluster.upgrade.Upgrader;
import io.flotilla.mapreduce.actor.WorkerProtocol;
import io.flotilla.raft.actor.RaftClientProtocol.Requests;
import io.flotilla.raft.actor.RaftPeer;
import java.util.Optional;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.serialization.Serializer;

/** Encodes messages like the product, and decodes them again. So nodes share no objects, and the bytes can be counted. */
final class MessageCodec {
  private final Serialization serialization;

  MessageCodec(ActorSystem system) {
    serialization = SerializationExtension.get(system);
  }

  byte[] encode(Object message) {
    return serialization.findSerializerFor(message).toBinary(message);
  }

  Object decode(byte[] bytes, Object original) {
    Serializer serializer = serialization.findSerializerFor(original);
    return serializer.fromBinary(bytes);
  }

  /** The reply address in the message. */
  static Optional<ActorRef<?>> replyTo(Object message) {
    return switch (message) {
      case Requests requests -> Optional.of(requests.replyTo());
      case RaftPeer.GetStatus get -> Optional.of(get.replyTo());
      case RaftPeer.ChangeMembership change -> Optional.of(change.replyTo());
      case RaftPeer.TransferLeadership transfer -> Optional.of(transfer.replyTo());
      case ViewProtocol.GetView get -> Optional.of(get.replyTo());
      case GroupManager.GetOrigin get -> Optional.of(get.replyTo());
      case Reporter.GetReport get -> Optional.of(get.replyTo());
      case Planner.GetOverview get -> Optional.of(get.replyTo());
      case Upgrader.GetVersion get -> Optional.of(get.replyTo());
      case Upgrader.RaiseFolder raise -> Optional.of(raise.replyTo());
      case WorkerProtocol.Announce announce -> Optional.of(announce.coordinator());
      default -> Optional.empty();
    };
  }

  /** Returns the message with another reply address. */
  static Object readdressed(Object message, ActorRef<?> replyTo) {
    return switch (message) {
      case Requests requests -> new Requests(requests.requests(), replyTo.unsafeUpcast());
      case RaftPeer.GetStatus _ -> new RaftPeer.GetStatus(replyTo.unsafeUpcast());
      case RaftPeer.ChangeMembership change ->
          new RaftPeer.ChangeMembership(change.voters(), change.learners(), replyTo.unsafeUpcast());
      case RaftPeer.TransferLeadership transfer -> new RaftPeer.TransferLeadership(transfer.target(), replyTo.unsafeUpcast());
      case ViewProtocol.GetView _ -> new ViewProtocol.GetView(replyTo.unsafeUpcast());
      case Reporter.GetReport _ -> new Reporter.GetReport(replyTo.unsafeUpcast());
      case Planner.GetOverview _ -> new Planner.GetOverview(replyTo.unsafeUpcast());
      case GroupManager.GetOrigin _ -> new GroupManager.GetOrigin(replyTo.unsafeUpcast());
      case Upgrader.GetVersion _ -> new Upgrader.GetVersion(replyTo.unsafeUpcast());
      case Upgrader.RaiseFolder raise -> new Upgrader.RaiseFolder(raise.level(), replyTo.unsafeUpcast());
      case WorkerProtocol.Announce announce ->
          new WorkerProtocol.Announce(announce.epoch(), announce.node(), replyTo.unsafeUpcast());
      default -> throw new IllegalArgumentException("message without a reply address:  " + message);
    };
  }
}
