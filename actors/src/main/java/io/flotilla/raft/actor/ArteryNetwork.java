package io.flotilla.raft.actor;

import com.typesafe.config.Config;
import io.flotilla.raft.LogEntry;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.RaftMessage;
import java.util.Optional;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Sends messages to the other replicas by Pekko remoting. It needs only their addresses, not their membership in a Pekko cluster. So a majority
 * can work while the other nodes are down. Large messages use a separate lane, so that heartbeats do not wait behind them.
 */
public final class ArteryNetwork implements Network {
  private static final String DESTINATIONS = "pekko.remote.artery.large-message-destinations";
  private static final String ORDINARY_FRAME = "pekko.remote.artery.advanced.maximum-frame-size";

  private final ActorRefResolver resolver;
  private final String groupId;
  private final Function<PeerId, Optional<String>> addresses;
  private final long maxOrdinaryBytes;

  /**
   * The network of one group.
   *
   * @param addresses returns the address of a peer's actor system as {@code pekko://system@host:port}, or empty if it is unknown. Called for
   *     each message, so an address may change at run time. Must be thread-safe and fast
   * @throws IllegalArgumentException remoting is configured without the large-message lane
   */
  public ArteryNetwork(ActorSystem<?> system, String groupId, Function<PeerId, Optional<String>> addresses) {
    this.resolver = ActorRefResolver.get(system);
    this.groupId = groupId;
    this.addresses = addresses;
    Config config = system.settings().config();
    if (!config.getStringList(DESTINATIONS).contains(RaftPaths.LARGE_MESSAGE_DESTINATION)) {
      throw new IllegalArgumentException("%s is %s; it must contain \"%s\", or large commands and snapshots are lost"
          .formatted(DESTINATIONS, config.getStringList(DESTINATIONS), RaftPaths.LARGE_MESSAGE_DESTINATION));
    }
    this.maxOrdinaryBytes = config.getBytes(ORDINARY_FRAME) / 2;
  }

  /** A message to a peer without a known address is lost, like any message that the network drops. */
  @Override
  public void send(RaftPeer.PeerMessage message) {
    addresses.apply(message.to()).ifPresent(address -> receiver(address, isLarge(message.message())).tell(message));
  }

  @Override
  public void sendInBulk(RaftPeer.PeerMessage message) {
    addresses.apply(message.to()).ifPresent(address -> receiver(address, true).tell(message));
  }

  private ActorRef<RaftPeer.Command> receiver(String address, boolean inBulk) {
    return resolver.resolveActorRef(inBulk ? RaftPaths.bulk(address, groupId) : RaftPaths.replica(address, groupId));
  }

  /** Whether {@link #send} uses the large-message lane for this message. */
  public boolean isLarge(RaftMessage message) {
    return switch (message) {
      case RaftMessage.InstallSnapshot _ -> true;
      case RaftMessage.AppendEntries append -> LogEntry.sizeOf(append.entries()) > maxOrdinaryBytes;
      case RaftMessage.PreVote _, RaftMessage.PreVoteGranted _, RaftMessage.PreVoteRefused _, RaftMessage.RequestVote _,
          RaftMessage.VoteGranted _, RaftMessage.VoteRefused _, RaftMessage.AppendAccepted _, RaftMessage.AppendRefused _,
          RaftMessage.SnapshotChunkAccepted _, RaftMessage.TimeoutNow _, RaftMessage.ForReads _, RaftMessage.Offer _ -> false;
    };
  }
}
