package io.flotilla.kv.store;

import io.flotilla.kv.CopyPage;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/** The state machine's record of one client: the replies that the client may still need for a retry. */
final class Session {
  /** A few thousand larger replies, which short commands can ask for at once, would fill the heap of each replica. */
  static final int SMALL_REPLY_BYTES = 4096;
  /** Memory of a session without replies: this object, its id, its entry in the table of sessions and its empty map. */
  private static final long OVERHEAD_BYTES = 208;
  /** An entry of the map (40), its key (24) and the header of the array (16). */
  private static final long REPLY_OVERHEAD_BYTES = 80;

  private final UUID id;
  private final NavigableMap<Long, byte[]> replies;
  private long lastUsedMillis;
  private long firstOutstanding;
  private long latestSequence;
  private long repliesBytes;
  private long largeRepliesBytes;

  Session(UUID id) {
    this.id = id;
    replies = new TreeMap<>();
  }

  private Session(Session original) {
    id = original.id;
    replies = new TreeMap<>(original.replies);
    lastUsedMillis = original.lastUsedMillis;
    firstOutstanding = original.firstOutstanding;
    latestSequence = original.latestSequence;
    repliesBytes = original.repliesBytes;
    largeRepliesBytes = original.largeRepliesBytes;
  }

  UUID id() {
    return id;
  }

  long lastUsedMillis() {
    return lastUsedMillis;
  }

  /** The replies to all earlier writes have arrived at the client. */
  long firstOutstanding() {
    return firstOutstanding;
  }

  long latestSequence() {
    return latestSequence;
  }

  /** The stored replies by sequence number, each as a {@code KeptReply}. Do not change the map. */
  SortedMap<Long, byte[]> replies() {
    return replies;
  }

  void use(long timeMillis) {
    lastUsedMillis = timeMillis;
  }

  /** Drops the replies before {@code sequence}, because the client has received them. A delayed copy of an older command has no effect here. */
  void forgetBefore(long sequence) {
    firstOutstanding = Math.max(firstOutstanding, sequence);
    while (!replies.isEmpty() && replies.firstKey() < firstOutstanding) {
      byte[] reply = replies.pollFirstEntry().getValue();
      repliesBytes -= sizeOf(reply);
      largeRepliesBytes -= lengthIfLarge(reply);
    }
  }

  void keep(long sequence, byte[] reply) {
    replies.put(sequence, reply);
    latestSequence = Math.max(latestSequence, sequence);
    repliesBytes += sizeOf(reply);
    largeRepliesBytes += lengthIfLarge(reply);
  }

  void unite(CopyPage.CopiedReply other) {
    if (!replies.containsKey(other.stamp().sequence())) {
      keep(other.stamp().sequence(), other.reply());
    }
    forgetBefore(other.firstOutstanding());
  }

  /** Restores the fields that a snapshot stores in addition to the replies. */
  void restore(long usedMillis, long outstanding, long latest) {
    lastUsedMillis = usedMillis;
    firstOutstanding = outstanding;
    latestSequence = latest;
  }

  long sizeBytes() {
    return OVERHEAD_BYTES + repliesBytes;
  }

  long largeRepliesBytes() {
    return largeRepliesBytes;
  }

  Session copy() {
    return new Session(this);
  }

  private static long lengthIfLarge(byte[] reply) {
    return reply.length > SMALL_REPLY_BYTES ? reply.length : 0;
  }

  private static long sizeOf(byte[] reply) {
    return REPLY_OVERHEAD_BYTES + ((reply.length + 7L) & ~7L);
  }
}
