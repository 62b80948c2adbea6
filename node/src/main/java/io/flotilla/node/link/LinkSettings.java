package io.flotilla.node.link;

import com.typesafe.config.Config;
import io.flotilla.net.RemotingLimits;
import io.flotilla.settings.SettingsReader;
import java.time.Duration;
import java.util.Optional;

/**
 * The settings of a node's links.
 *
 * @param bindHost the address on which the port listens
 * @param bindPort the port on which the node listens. 0: any free one
 * @param port the one that the other nodes connect to. 0: the one on which the node listens
 * @param maxConnections of other nodes to the port
 * @param maxMessageBytes that of remoting's ordinary lane
 * @param electionTimeout the shortest one. A link that stops answering is left in less than half of it
 * @param silenceTimeout a link that receives nothing for this long is closed
 */
public record LinkSettings(String bindHost, int bindPort, int port, int maxConnections, int maxMessageBytes,
    Duration electionTimeout, Duration silenceTimeout) {
  public static final String BLOCK = "flotilla.links";

  /** A node needs three connections of remoting, and one link. */
  private static final int CONNECTIONS_OF_REMOTING = 3;

  /** Empty if links are off. Throws an {@link IllegalArgumentException} if a value is invalid. */
  public static Optional<LinkSettings> from(Config root, String bindHost) {
    SettingsReader reader = SettingsReader.of(root);
    int port = reader.integer(BLOCK + ".port", 0, SettingsReader.MAX_PORT);
    int bindPort = reader.integer(BLOCK + ".bind-port", 0, SettingsReader.MAX_PORT);
    if (!reader.isOn(BLOCK + ".enabled")) {
      return Optional.empty();
    }
    RemotingLimits remoting = RemotingLimits.from(root);
    long frameBytes = reader.size("pekko.remote.artery.advanced.maximum-frame-size", 1, Integer.MAX_VALUE - Frame.MAX_HEADER_BYTES);
    return Optional.of(new LinkSettings(bindHost, bindPort == 0 ? port : bindPort, port,
        Math.ceilDiv(remoting.maxConnections(), CONNECTIONS_OF_REMOTING), (int) frameBytes,
        reader.duration("flotilla.raft.election-timeout-min"), remoting.silenceTimeout()));
  }

  /** After this time without a confirmed delivery, a sender pings. It is longer than the time between pulses, so they are enough. */
  long pingAfterNanos() {
    return electionTimeout.toNanos() * 3 / 10;
  }

  /** After this time, it uses remoting. So a follower gets a heartbeat or a pulse before its election timeout. */
  long leaveAfterNanos() {
    return electionTimeout.toNanos() * 4 / 10;
  }

  /** Of one link. A follower's whole window fits. Otherwise the rest would use remoting, and overtake the queue. */
  long maxQueuedBytes() {
    return 8L * (maxMessageBytes + Frame.MAX_HEADER_BYTES);
  }
}
