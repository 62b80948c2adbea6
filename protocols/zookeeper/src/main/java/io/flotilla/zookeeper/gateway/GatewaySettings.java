package io.flotilla.zookeeper.gateway;

import io.flotilla.net.Allowance;
import io.flotilla.port.budget.User;
import io.flotilla.zookeeper.wire.ErrorCode;
import io.flotilla.zookeeper.wire.Identity;
import java.time.Duration;
import java.util.List;

/**
 * The gateway's part of {@code flotilla.zookeeper}. {@code application.conf} explains each value.
 *
 * @param maxHeldBytes for the answers that have not yet gone to their sockets, and as much again for such events. No answer is larger
 * @param requiresAuthentication whether a client needs a certificate, SASL, or the digest of a known user
 */
public record GatewaySettings(Duration minSessionTimeout, Duration maxSessionTimeout, Duration containerDelay, int maxFrameBytes,
    int maxHeldBytes, int maxSessions, Allowance watches, List<Identity> superUsers, boolean requiresAuthentication,
    boolean hasLegacyErrors, boolean hasLocalReads, boolean enforcesQuotas) {
  private static final int ANSWER_EXTRA_BYTES = 1024;

  public GatewaySettings {
    superUsers = List.copyOf(superUsers);
  }

  /** The largest answer in one message. The largest data of a request comes back with a {@code Stat}. */
  public int maxAnswerBytes() {
    return maxFrameBytes + ANSWER_EXTRA_BYTES;
  }

  /** A digest among the identities proves no user, because it is accepted with any password. */
  User userOf(List<Identity> identities) {
    for (Identity identity : identities) {
      if (identity.scheme().equals(Identity.SASL) || identity.scheme().equals(Identity.X509)) {
        return new User.Named(identity.id());
      }
    }
    return requiresAuthentication ? User.STRANGER : User.UNCHECKED;
  }

  int numberOf(ErrorCode code) {
    return hasLegacyErrors ? code.legacyNumber() : code.number();
  }

  int timeoutMillisFor(int requestedMillis) {
    return (int) Math.clamp(requestedMillis, minSessionTimeout.toMillis(), maxSessionTimeout.toMillis());
  }
}
