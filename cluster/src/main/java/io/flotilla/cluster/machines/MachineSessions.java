package io.flotilla.cluster.machines;

import io.flotilla.cluster.client.KeptReply;
import io.flotilla.codec.RecordCodec;
import io.flotilla.codec.Since;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.NavigableMap;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.zip.CRC32C;

/** Applies each stamp only once (Raft §8). It keeps a reply until its sender no longer waits for it. Not thread-safe. */
final class MachineSessions {
  /** A session ends after this much of the group's time without a command. Old logs are replayed, so it must not change. */
  static final Duration TIMEOUT = Duration.ofHours(1);

  private static final long SESSION_BYTES = 200;
  private static final long REPLY_BYTES = 80;
  /** An exception's text can differ between replicas. So from level 5 on, the limit counts each as this long. */
  private static final long EXCEPTION_BYTES = 1_000;
  /** Each encoded exception begins like this one, up to the last byte, which is the text's length. */
  private static final byte[] EMPTY_EXCEPTION = MachineReply.CODEC.encode(new MachineReply.Threw(""));

  /** The sessions in a snapshot, the least recently used first. */
  @Since(2)
  record Saved(List<SavedSession> sessions) {
    static final RecordCodec<Saved> CODEC = RecordCodec.of(Saved.class);

    Saved withoutChecksums() {
      return new Saved(sessions.stream().map(session -> new SavedSession(session.id(), session.lastUsedMillis(), session.firstOutstanding(),
          session.replies().stream().map(kept -> new SavedReply(kept.sequence(), KeptReply.replyOf(kept.reply()))).toList())).toList());
    }

    /** Leaves out the replies, which may differ between replicas without harm. */
    void writeStampsTo(OutputStream stream) throws IOException {
      DataOutputStream out = new DataOutputStream(stream);
      for (SavedSession session : sessions) {
        out.writeUTF(session.id().toString());
        out.writeLong(session.lastUsedMillis());
        out.writeLong(session.firstOutstanding());
        out.writeInt(session.replies().size());
        for (SavedReply reply : session.replies()) {
          out.writeLong(reply.sequence());
        }
      }
    }
  }

  @Since(2)
  record SavedSession(UUID id, long lastUsedMillis, long firstOutstanding, List<SavedReply> replies) {}

  /** {@code reply} is a {@link KeptReply}. */
  @Since(2)
  record SavedReply(long sequence, byte[] reply) {}

  private static final class Session {
    final NavigableMap<Long, byte[]> replies = new TreeMap<>();
    long firstOutstanding;
    long lastUsedMillis;
  }

  private final LinkedHashMap<UUID, Session> byLastUse = new LinkedHashMap<>();
  private long replyBytes;
  /** What the exceptions lack of {@link #EXCEPTION_BYTES} each. It is negative for longer ones. */
  private long paddingBytes;

  static MachineSessions of(Saved saved) {
    MachineSessions sessions = new MachineSessions();
    for (SavedSession stored : saved.sessions()) {
      Session session = sessions.use(stored.id(), stored.lastUsedMillis(), stored.firstOutstanding());
      stored.replies().forEach(reply -> sessions.keep(session, reply.sequence(), reply.reply()));
    }
    return sessions;
  }

  /** Returns the encoded {@link MachineReply}. {@code apply} is called only for a stamp that is new. */
  byte[] once(MachineCommand.Stamped command, long timeMillis, int level, Supplier<MachineReply> apply) {
    Session session = use(command.sessionId(), timeMillis, command.firstOutstanding());
    if (command.sequence() < session.firstOutstanding) {
      return MachineReply.CODEC.encode(new MachineReply.Superseded());
    }
    OptionalInt checksum = level >= KeptReply.LEVEL ? OptionalInt.of(checksumOf(command.command())) : OptionalInt.empty();
    if (!session.replies.containsKey(command.sequence())) {
      byte[] reply = MachineReply.CODEC.encode(apply.get());
      keep(session, command.sequence(), KeptReply.of(checksum, reply));
      return reply;
    }
    byte[] kept = session.replies.get(command.sequence());
    return KeptReply.isOfOtherRequest(kept, checksum) ? MachineReply.CODEC.encode(new MachineReply.StampReused()) : KeptReply.replyOf(kept);
  }

  private static int checksumOf(byte[] command) {
    CRC32C crc = new CRC32C();
    crc.update(command);
    return (int) crc.getValue();
  }

  /** No session ends early to make room. Otherwise its stamp could be applied twice. */
  boolean hasRoomFor(UUID id, long maxBytes, int level) {
    long countedBytes = level >= MachineHeader.LEVEL ? sizeBytes() + paddingBytes : sizeBytes();
    return byLastUse.containsKey(id) || countedBytes < maxBytes;
  }

  private Session use(UUID id, long timeMillis, long firstOutstanding) {
    Session session = byLastUse.computeIfAbsent(id, _ -> new Session());
    byLastUse.putLast(id, session);
    session.lastUsedMillis = timeMillis;
    session.firstOutstanding = Math.max(session.firstOutstanding, firstOutstanding);
    drop(session.replies.headMap(session.firstOutstanding));
    return session;
  }

  private void keep(Session session, long sequence, byte[] reply) {
    session.replies.put(sequence, reply);
    replyBytes += REPLY_BYTES + reply.length;
    paddingBytes += paddingOf(reply);
  }

  private void drop(SortedMap<Long, byte[]> replies) {
    for (byte[] reply : replies.values()) {
      replyBytes -= REPLY_BYTES + reply.length;
      paddingBytes -= paddingOf(reply);
    }
    replies.clear();
  }

  private static long paddingOf(byte[] reply) {
    return isException(reply, KeptReply.startOfReply(reply)) ? EXCEPTION_BYTES - reply.length : 0;
  }

  /** Whether these bytes are a {@link MachineReply.Threw}. */
  static boolean isException(byte[] reply) {
    return isException(reply, 0);
  }

  private static boolean isException(byte[] bytes, int start) {
    int prefix = EMPTY_EXCEPTION.length - 1;
    return bytes.length > start + prefix && Arrays.equals(bytes, start, start + prefix, EMPTY_EXCEPTION, 0, prefix);
  }

  /** The oldest session ends after this time. {@code Long.MAX_VALUE} if there is none. */
  long nextExpiryMillis() {
    return byLastUse.isEmpty() ? Long.MAX_VALUE : byLastUse.firstEntry().getValue().lastUsedMillis + TIMEOUT.toMillis();
  }

  void forgetExpired(long timeMillis) {
    while (nextExpiryMillis() < timeMillis) {
      drop(byLastUse.pollFirstEntry().getValue().replies);
    }
  }

  /** A copy for another thread. It shares the bytes of the replies. */
  Saved view() {
    return new Saved(byLastUse.entrySet().stream().map(entry -> saved(entry.getKey(), entry.getValue())).toList());
  }

  private static SavedSession saved(UUID id, Session session) {
    return new SavedSession(id, session.lastUsedMillis, session.firstOutstanding,
        session.replies.entrySet().stream().map(reply -> new SavedReply(reply.getKey(), reply.getValue())).toList());
  }

  long sizeBytes() {
    return SESSION_BYTES * byLastUse.size() + replyBytes;
  }
}
