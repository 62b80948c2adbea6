package io.flotilla.persistence.kryo;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * Stamps each message that leaves an actor system, and decides which messages may enter it. The stamp follows the
 * message's own bytes, where a program of level 1 ignores it. Stored records have no stamp. Must be thread-safe and fast.
 */
public interface MessageGate {
  /** Stamps no message, and admits all. */
  MessageGate OPEN = new MessageGate() {
    @Override
    public OptionalLong stamp() {
      return OptionalLong.empty();
    }

    @Override
    public Optional<MessageRefusal> refusalOf(Object message, OptionalLong stamp) {
      return Optional.empty();
    }
  };

  OptionalLong stamp();

  /** Why a message with this stamp must be dropped. Empty if it may be delivered. */
  Optional<MessageRefusal> refusalOf(Object message, OptionalLong stamp);
}
