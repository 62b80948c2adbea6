package io.flotilla.kv.store;

import io.flotilla.kv.CopyPage.CopiedSession;
import io.flotilla.kv.KvReply.SequenceSuperseded;
import io.flotilla.kv.KvResult;
import io.flotilla.kv.WriteCommand;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * Applies each write only once, even if it arrives several times (Raft §8, thesis §6.3). It keeps each reply until the client confirms that the
 * reply has arrived. The time comes from the log entry and the limits from the command, so all replicas remove the same sessions at the same index.
 *
 * <p>A session is removed after its timeout, or earlier if the sessions need too much memory. But it stays for at least a minute after its last
 * write, even if the sessions then exceed their limit. Otherwise a retry could be applied twice. The size of the sessions counts towards the
 * limit of the state, which refuses writes before they enter the log.
 */
final class Sessions {
  private static final long SHORTEST_TIMEOUT_MILLIS = 60_000;

  private final LinkedHashMap<UUID, Session> byLastUse = new LinkedHashMap<>(16, 0.75f, true);
  private long sizeBytes;

  /**
   * Returns the stored reply if the command was applied before. Otherwise applies it.
   *
   * @param apply applies the command and returns its reply
   */
  byte[] once(WriteCommand command, long timeMillis, Supplier<byte[]> apply) {
    forget(timeMillis - command.bounds().sessionTimeoutMillis(), 0);
    long sequence = command.stamp().sequence();
    Session session = byLastUse.get(command.stamp().sessionId());
    if (session == null) {
      forget(timeMillis - SHORTEST_TIMEOUT_MILLIS, command.bounds().maxSessionBytes());
      session = add(new Session(command.stamp().sessionId()));
    }
    sizeBytes -= session.sizeBytes();
    session.use(timeMillis);
    session.forgetBefore(command.firstOutstanding());
    byte[] answer = session.replies().get(sequence);
    if (answer == null && sequence < session.firstOutstanding()) {
      answer = KvResult.CODEC.encode(new SequenceSuperseded(session.latestSequence()));
    } else if (answer == null) {
      answer = apply.get();
      session.keep(sequence, answer);
    }
    sizeBytes += session.sizeBytes();
    return answer;
  }

  /** Adds a session as the most recently used one. */
  Session add(Session session) {
    byLastUse.put(session.id(), session);
    sizeBytes += session.sizeBytes();
    return session;
  }

  /**
   * Sessions for another group.
   *
   * @param sessions the least recently used first
   * @param untilMillis where the copy continues
   * @param isAll whether no session was used later
   */
  record Used(List<CopiedSession> sessions, long untilMillis, long sizeBytes, boolean isAll) {}

  /**
   * The sessions that were used at this time or later, until they exceed the limit. Sessions with the same time are never separated. So a copy that
   * continues at {@code untilMillis} misses none.
   */
  Used usedSince(long fromMillis, long limitBytes) {
    List<Session> found = new ArrayList<>();
    for (Session session : byLastUse.sequencedValues().reversed()) {
      if (session.lastUsedMillis() < fromMillis) {
        break;
      }
      found.add(session);
    }
    List<CopiedSession> copied = new ArrayList<>();
    long untilMillis = fromMillis;
    long bytes = 0;
    for (Session session : found.reversed()) {
      if (bytes > limitBytes && session.lastUsedMillis() > untilMillis) {
        // Continues after the copied sessions. Otherwise a page full of sessions with the same time would be repeated forever.
        return new Used(copied, session.lastUsedMillis(), bytes, false);
      }
      copied.add(new CopiedSession(session.id(), session.firstOutstanding(), session.latestSequence(), new TreeMap<>(session.replies())));
      untilMillis = session.lastUsedMillis();
      bytes += session.sizeBytes();
    }
    return new Used(copied, untilMillis, bytes, true);
  }

  /** Adds the replies of another group to the session. */
  void unite(CopiedSession other, long timeMillis) {
    Session session = byLastUse.get(other.id());
    if (session == null) {
      session = add(new Session(other.id()));
    }
    sizeBytes -= session.sizeBytes();
    session.unite(other);
    session.use(timeMillis);
    sizeBytes += session.sizeBytes();
  }

  /** Copies all sessions for another thread, the least recently used first. This is fast, because the copies share the replies. */
  List<Session> view() {
    List<Session> view = new ArrayList<>(byLastUse.size());
    byLastUse.values().forEach(session -> view.add(session.copy()));
    return view;
  }

  long sizeBytes() {
    return sizeBytes;
  }

  /** Removes sessions that were last used before {@code beforeMillis}, the oldest first, until all together take at most {@code enoughBytes}. */
  private void forget(long beforeMillis, long enoughBytes) {
    Iterator<Session> sessions = byLastUse.values().iterator();
    while (sizeBytes > enoughBytes && sessions.hasNext()) {
      Session session = sessions.next();
      if (session.lastUsedMillis() >= beforeMillis) {
        return;
      }
      sizeBytes -= session.sizeBytes();
      sessions.remove();
    }
  }
}
