package io.flotilla.convert.format1;

import java.io.DataInputStream;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.TreeSet;
import java.util.UUID;

/**
 * Decides which commands of the log are retries. It forgets sessions at the same commands as the old state machine did,
 * because a retry after that was applied again, and its client was told so.
 */
final class OldSessions {
  private static final class Session {
    private final NavigableSet<Long> answered = new TreeSet<>();
    private long lastUsedMillis;
    private long firstOutstanding;
  }

  /** The least recently used session comes first. */
  private final SequencedMap<UUID, Session> byLastUse = new LinkedHashMap<>();

  /** Reads the sessions of a snapshot. */
  void restore(DataInputStream in) throws IOException {
    for (int sessions = in.readInt(); sessions > 0; sessions--) {
      Session session = new Session();
      byLastUse.put(new UUID(in.readLong(), in.readLong()), session);
      session.lastUsedMillis = in.readLong();
      session.firstOutstanding = in.readLong();
      in.skipNBytes(Long.BYTES); // the latest sequence number
      for (int replies = in.readInt(); replies > 0; replies--) {
        session.answered.add(in.readLong());
        in.skipNBytes(in.readInt());
      }
    }
  }

  /** Notes a command, and returns whether it must be applied. */
  boolean admit(OldCommand command, long timeMillis) {
    long now = byLastUse.isEmpty() ? timeMillis : Math.max(timeMillis, byLastUse.lastEntry().getValue().lastUsedMillis);
    forgetUnusedSince(now - command.bounds().sessionTimeoutMillis());
    Session session = Objects.requireNonNullElseGet(byLastUse.get(command.session()), Session::new);
    byLastUse.putLast(command.session(), session);
    while (byLastUse.size() > Math.max(1, command.bounds().maxSessions())) {
      byLastUse.pollFirstEntry();
    }
    session.lastUsedMillis = now;
    session.firstOutstanding = Math.max(session.firstOutstanding, command.firstOutstanding());
    session.answered.headSet(session.firstOutstanding).clear();
    return command.sequence() >= session.firstOutstanding && session.answered.add(command.sequence());
  }

  private void forgetUnusedSince(long millis) {
    while (!byLastUse.isEmpty() && byLastUse.firstEntry().getValue().lastUsedMillis < millis) {
      byLastUse.pollFirstEntry();
    }
  }
}
