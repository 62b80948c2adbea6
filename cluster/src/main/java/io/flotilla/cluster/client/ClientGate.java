package io.flotilla.cluster.client;

import io.flotilla.cluster.ClusterId;
import io.flotilla.persistence.kryo.MessageGate;
import io.flotilla.persistence.kryo.MessageRefusal;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Binds a client in another JVM to one cluster: the configured one, or else the first one that answers with its id.
 * Otherwise the client could continue with another cluster that has taken over an address. Thread-safe.
 */
public final class ClientGate implements MessageGate {
  private final AtomicReference<Optional<ClusterId>> cluster;

  public ClientGate(Optional<ClusterId> configured) {
    cluster = new AtomicReference<>(configured);
  }

  @Override
  public OptionalLong stamp() {
    return ClusterId.stampOf(cluster.get());
  }

  /** A message without a stamp is admitted, because a node that does not know its cluster's id yet sends none. */
  @Override
  public Optional<MessageRefusal> refusalOf(Object message, OptionalLong stamp) {
    if (stamp.isEmpty()) {
      return Optional.empty();
    }
    ClusterId sender = new ClusterId(stamp.getAsLong());
    ClusterId own = cluster.get().orElseGet(() -> cluster.updateAndGet(known -> known.or(() -> Optional.of(sender))).orElseThrow());
    return own.equals(sender) ? Optional.empty()
        : Optional.of(MessageRefusal.of("refused a message from cluster %s, because this client belongs to cluster %s".formatted(sender, own)));
  }
}
