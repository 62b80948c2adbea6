package io.flotilla.net;

import com.typesafe.config.Config;
import io.flotilla.os.ProcessLimits;
import io.flotilla.settings.SettingsReader;
import java.time.Duration;

/**
 * The limits of the port of an actor system, from the block {@code flotilla.remoting}.
 *
 * @param silenceTimeout a connection that carries nothing for this long is closed or replaced
 */
public record RemotingLimits(int maxConnections, Duration silenceTimeout) {
  static final String MAX_CONNECTIONS = "flotilla.remoting.max-connections";

  /** A connection with TLS needs about a tenth of this. */
  private static final int HEAP_BYTES_PER_CONNECTION = 1 << 20;
  private static final int MAX = 1_000_000;

  /** Throws an {@link IllegalArgumentException} if a value is invalid. The limit of open files may lower the number. */
  public static RemotingLimits from(Config root) {
    return from(root, ProcessLimits.ofProcess());
  }

  /** The same for a process with these limits. */
  public static RemotingLimits from(Config root, ProcessLimits limits) {
    SettingsReader reader = SettingsReader.of(root);
    int wanted = reader.isAuto(MAX_CONNECTIONS)
        ? Math.clamp(limits.heapBytes() / HEAP_BYTES_PER_CONNECTION, 1, MAX) : reader.integer(MAX_CONNECTIONS, 1, MAX);
    return new RemotingLimits(Math.min(wanted, limits.files().forRemoting()),
        reader.duration("flotilla.remoting.silence-timeout", Duration.ofSeconds(1), Duration.ofHours(1)));
  }
}
