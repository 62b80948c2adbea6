package io.flotilla.kv;

import io.flotilla.codec.RecordCodec;
import java.util.List;
import java.util.Optional;

/**
 * A page of a copy: items as the former group has them.
 *
 * @param droppedRevision the former group's history of the range is complete only after this revision
 * @param progress the progress after this page; empty if the group does not hand over the range in this move
 */
public record CopyPage(List<Copied> items, long droppedRevision, Optional<CopyProgress> progress) {
  public static final RecordCodec<CopyPage> CODEC = RecordCodec.of(CopyPage.class);
  /** A page for a move that the group does not know. */
  public static final CopyPage NONE = new CopyPage(List.of(), 0, Optional.empty());

  /** Something that moves with its keys. */
  public sealed interface Copied {}

  /** The record of a key. Its version is 0 if the key was deleted. */
  public record CopiedRecord(Key key, byte[] value, long version, long revision, long createdRevision, Optional<LeaseId> lease) implements Copied {}

  /** A lease, with its deadline in the former group's time. Empty if it has ended. */
  public record CopiedLease(LeaseId id, Optional<StoredLease> lease) implements Copied {}

  public record CopiedChange(HistoryEntry entry) implements Copied {}

  /** A session with one {@code KeptReply} that its client may still need. All replies together could be too large for a page. */
  public record CopiedReply(SessionStamp stamp, long firstOutstanding, byte[] reply) implements Copied {}
}
