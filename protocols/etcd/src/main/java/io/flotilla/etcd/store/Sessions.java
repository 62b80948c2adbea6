package io.flotilla.etcd.store;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Supplier;

/** Applies each batch at most once. A session remembers only the reply to its latest batch. */
final class Sessions {
  /** A gateway uses a few, and at most 64 under large writes. So these are enough for many nodes and their restarts. */
  private static final int MAX_SESSIONS = 4096;
  private static final long IDLE_MILLIS = Duration.ofHours(1).toMillis();
  private static final int SESSION_BYTES = 128;
  private static final byte[] OVERTAKEN = EtcdReply.CODEC.encode(new EtcdReply.Outcomes(List.of()));

  record Session(long id, long sequence, long usedMillis, byte[] reply) {}

  /** The least recently used first. */
  private final SequencedMap<Long, Session> byId = new LinkedHashMap<>();
  private long sizeBytes;

  byte[] once(EtcdCommand.Batch batch, long timeMillis, Supplier<EtcdReply> apply) {
    Session known = byId.get(batch.session());
    if (known != null && batch.sequence() <= known.sequence()) {
      return batch.sequence() == known.sequence() ? known.reply() : OVERTAKEN;
    }
    byte[] reply = EtcdReply.CODEC.encode(apply.get());
    add(new Session(batch.session(), batch.sequence(), timeMillis, reply));
    while (byId.size() > MAX_SESSIONS || byId.firstEntry().getValue().usedMillis() < timeMillis - IDLE_MILLIS) {
      sizeBytes -= sizeOf(byId.pollFirstEntry().getValue());
    }
    return reply;
  }

  void add(Session session) {
    Session former = byId.putLast(session.id(), session);
    sizeBytes += sizeOf(session) - (former == null ? 0 : sizeOf(former));
  }

  List<Session> all() {
    return List.copyOf(byId.values());
  }

  long sizeBytes() {
    return sizeBytes;
  }

  private static long sizeOf(Session session) {
    return (long) SESSION_BYTES + session.reply().length;
  }
}
