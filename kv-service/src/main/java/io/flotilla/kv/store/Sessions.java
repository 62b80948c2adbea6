package io.flotilla.kv.store;

import io.flotilla.cluster.client.KeptReply;
import io.flotilla.kv.CopyPage;
import io.flotilla.kv.GroupReplies;
import io.flotilla.kv.KvAnswer;
import io.flotilla.kv.KvReply.SequenceSuperseded;
import io.flotilla.kv.KvResult;
import io.flotilla.kv.SessionStamp;
import io.flotilla.kv.WriteCommand;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * Applies each write only once, even if it arrives several times (Raft §8, thesis §6.3). It keeps each reply until the client confirms that the
 * reply has arrived. The time comes from the log entry and the limits from the command, so all replicas remove the same sessions at the same index.
 *
 * <p>A session is removed after its timeout, or earlier if the sessions need too much memory. But it stays for at least a minute after its last
 * write, even if the sessions then exceed their limit. Otherwise a retry could be applied twice. The size of the sessions counts towards the
 * limit of the state, which refuses writes before they enter the log. A large reply also needs {@link #makeRoom room} when it is applied.
 */
final class Sessions {
  private static final long SHORTEST_TIMEOUT_MILLIS = 60_000;

  private final LinkedHashMap<UUID, Session> byLastUse = new LinkedHashMap<>();
  private long sizeBytes;
  private long largeRepliesBytes;

  /**
   * Returns the stored reply if the command was applied before. Otherwise applies it.
   *
   * @param checksum of the whole write. Empty below level 8, and if the group has only a part of the write
   * @param apply applies the command and returns its result. Only an answer is stored, because the client repeats the command after any other result
   */
  byte[] once(WriteCommand command, OptionalInt checksum, long timeMillis, Supplier<KvResult> apply) {
    forget(timeMillis - command.bounds().sessionTimeoutMillis(), 0);
    long sequence = command.stamp().sequence();
    Session session = byLastUse.get(command.stamp().sessionId());
    if (session == null) {
      evictIdle(command, timeMillis);
      session = add(new Session(command.stamp().sessionId()));
    }
    use(session, timeMillis);
    dropConfirmed(session, command);
    byte[] answer = session.replies().get(sequence);
    if (answer == null && sequence < session.firstOutstanding()) {
      answer = KvResult.CODEC.encode(new SequenceSuperseded(session.latestSequence()));
    } else if (answer == null) {
      KvResult result = apply.get();
      answer = KvResult.CODEC.encode(result);
      if (result instanceof KvAnswer) {
        keep(session, sequence, KeptReply.of(checksum, answer));
      }
    } else {
      answer = repeat(answer, checksum);
    }
    return answer;
  }

  /**
   * Drops what no retry needs, and returns whether the large replies are within the limit then. Small ones do not count, because the text
   * of a refusal may differ between releases, and all replicas must decide alike.
   */
  boolean makeRoom(WriteCommand command, long timeMillis) {
    Optional.ofNullable(byLastUse.get(command.stamp().sessionId())).ifPresent(own -> dropConfirmed(own, command));
    evictIdle(command, timeMillis);
    return largeRepliesBytes <= command.bounds().maxSessionBytes();
  }

  private void evictIdle(WriteCommand command, long timeMillis) {
    forget(timeMillis - SHORTEST_TIMEOUT_MILLIS, command.bounds().maxSessionBytes());
  }

  private void dropConfirmed(Session session, WriteCommand command) {
    uncount(session);
    session.forgetBefore(command.firstOutstanding());
    count(session);
  }

  private void keep(Session session, long sequence, byte[] reply) {
    uncount(session);
    session.keep(sequence, reply);
    count(session);
  }

  private void count(Session session) {
    sizeBytes += session.sizeBytes();
    largeRepliesBytes += session.largeRepliesBytes();
  }

  private void uncount(Session session) {
    sizeBytes -= session.sizeBytes();
    largeRepliesBytes -= session.largeRepliesBytes();
  }

  /** Another write must not get the stored reply. Otherwise its client would take it for applied. */
  private static byte[] repeat(byte[] kept, OptionalInt checksum) {
    return KeptReply.isOfOtherRequest(kept, checksum) ? KvResult.CODEC.encode(GroupReplies.STAMP_REUSED) : KeptReply.replyOf(kept);
  }

  private void use(Session session, long timeMillis) {
    session.use(timeMillis);
    byLastUse.putLast(session.id(), session);
  }

  /** What {@link #once} would answer without applying the command. */
  Optional<KvResult> replyTo(SessionStamp stamp, OptionalInt checksum) {
    Session session = byLastUse.getOrDefault(stamp.sessionId(), new Session(stamp.sessionId()));
    byte[] stored = session.replies().get(stamp.sequence());
    if (stored == null) {
      return stamp.sequence() < session.firstOutstanding() ? Optional.of(new SequenceSuperseded(session.latestSequence())) : Optional.empty();
    }
    return Optional.of(KvResult.CODEC.decodeTrusted(repeat(stored, checksum)));
  }

  /** Adds a session as the most recently used one. */
  Session add(Session session) {
    byLastUse.put(session.id(), session);
    count(session);
    return session;
  }

  /** The sessions that were used at this time or later, in the order of their ids from {@code first} on. */
  List<Session> usedSince(long fromMillis, UUID first) {
    return byLastUse.sequencedValues().reversed().stream().takeWhile(session -> session.lastUsedMillis() >= fromMillis)
        .filter(session -> session.id().compareTo(first) >= 0).sorted(Comparator.comparing(Session::id)).toList();
  }

  /** Adds a reply of another group to its session. */
  void unite(CopyPage.CopiedReply other, long timeMillis) {
    Session session = byLastUse.get(other.stamp().sessionId());
    if (session == null) {
      session = add(new Session(other.stamp().sessionId()));
    }
    uncount(session);
    session.unite(other);
    use(session, timeMillis);
    count(session);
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
      uncount(session);
      sessions.remove();
    }
  }
}
