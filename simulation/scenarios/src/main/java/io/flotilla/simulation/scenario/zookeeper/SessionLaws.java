package io.flotilla.simulation.scenario.zookeeper;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Checks when sessions begin and end. All have the same timeout. */
final class SessionLaws {
  static final Duration TIMEOUT = Duration.ofSeconds(4);
  /** A client gives up after this long without a frame. */
  static final Duration PATIENCE = TIMEOUT.multipliedBy(2).dividedBy(3);
  static final String NO_RETURN = "Ended sessions stay ended";
  static final String NO_EARLY_END = "No early expiry";
  static final String SILENT_ONES_END = "Silent sessions end";
  /** The leader's clock and the gateway's may differ by 1 % of the timeout. */
  private static final long SAFE_NANOS = PATIENCE.minus(TIMEOUT.dividedBy(100)).toNanos();

  private final World world;
  private final Set<Long> alive = new TreeSet<>();
  private final Set<Long> ended = new HashSet<>();
  private final Set<Long> closing = new HashSet<>();
  private final Map<Long, Long> lastFrameNanos = new HashMap<>();

  SessionLaws(World world) {
    this.world = world;
  }

  Set<Long> alive() {
    return alive;
  }

  void onAttached(long sessionId) {
    require(!ended.contains(sessionId), NO_RETURN, "session %d has ended, and returns", sessionId);
    alive.add(sessionId);
  }

  /** The former tree has been deleted, and all its sessions with it. */
  void follow(SessionLaws former) {
    ended.addAll(former.ended);
    ended.addAll(former.alive);
  }

  /** Its client has asked to close the session, so it may end at any time. */
  void onClosing(long sessionId) {
    closing.add(sessionId);
  }

  /** A gateway has passed a frame to a socket of the session. This runs inside the gateway. */
  void onFrameLeft(long sessionId) {
    world.check(alive.contains(sessionId) || closing.contains(sessionId), NO_EARLY_END,
        "a frame leaves for session %d, which has ended", sessionId);
    lastFrameNanos.put(sessionId, world.nowNanos());
  }

  void onEnded(long sessionId) {
    alive.remove(sessionId);
    ended.add(sessionId);
    if (lastFrameNanos.containsKey(sessionId) && !closing.contains(sessionId)) {
      long silentNanos = world.nowNanos() - lastFrameNanos.get(sessionId);
      require(silentNanos >= SAFE_NANOS, NO_EARLY_END, "session %d expires %d ms after a frame has left for it", sessionId,
          Duration.ofNanos(silentNanos).toMillis());
    }
  }

  /** A client is told that its session has ended. */
  void requireEnded(long sessionId) {
    require(ended.contains(sessionId), NO_EARLY_END, "the client of session %d is told that it has ended", sessionId);
  }
}
