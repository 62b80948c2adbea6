package io.flotilla.raft;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The state from which a replica judges whether it and its peers can work. {@link Contacts}, {@link Resting} and
 * {@link Stalls} have the rules. They decide only when something happens, so a mistake in them cannot lose data.
 *
 * @param slowNanos by follower, when it last answered this leader without confirming any entry
 * @param idleHeartbeats how many heartbeats this leader has sent since it last had other work
 * @param roleReason why the role, the term or the known leader last changed
 */
public record Liveness(Observations observed, Map<PeerId, Long> slowNanos, int idleHeartbeats, boolean isResting,
    RoleReason roleReason) {
  static final Liveness AT_START = new Liveness(Observations.NONE, Map.of(), 0, false, RoleReason.NO_LEADER);

  Liveness withObserved(Observations latest) {
    return new Liveness(latest, slowNanos, idleHeartbeats, isResting, roleReason);
  }

  Liveness withSlow(PeerId follower, long nowNanos) {
    Map<PeerId, Long> all = new TreeMap<>(slowNanos);
    all.put(follower, nowNanos);
    return new Liveness(observed, Collections.unmodifiableMap(all), idleHeartbeats, isResting, roleReason);
  }

  Liveness awake(int heartbeats) {
    return new Liveness(observed, slowNanos, heartbeats, false, roleReason);
  }

  Liveness resting() {
    return new Liveness(observed, slowNanos, idleHeartbeats, true, roleReason);
  }

  /** Also forgets what only a leader knows. */
  Liveness inNewRole(RoleReason reason) {
    return new Liveness(observed, Map.of(), 0, false, reason);
  }
}
