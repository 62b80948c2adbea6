package io.flotilla.kv.client;

import io.flotilla.codec.Since;
import io.flotilla.kv.KvResult;
import io.flotilla.kv.WriteCommand;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;

/** The messages by which a node lets another one coordinate a batch on hot keys: see {@link HotKeyForwarder}. */
public sealed interface ForwardProtocol {
  /** For the actor {@link ForwardedBatches}. */
  sealed interface Question extends ForwardProtocol {}

  /** The command has the stamp that its sender would use itself. So both nodes may send it, and it is applied once. */
  @Since(3)
  record Coordinate(WriteCommand command, ActorRef<Outcome> replyTo) implements Question {}

  /** Gets an outcome without a result. */
  @Since(3)
  record Ping(ActorRef<Outcome> replyTo) implements Question {}

  /** Without a result, the batch may or may not be applied. */
  @Since(3)
  record Outcome(Optional<KvResult> result) implements ForwardProtocol {}
}
