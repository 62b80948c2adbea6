package io.flotilla.zookeeper.tree;

import io.flotilla.codec.RecordCodec;
import io.flotilla.codec.Since;
import java.util.Optional;

/** The queries of the tree's group. */
public sealed interface TreeQuery {
  RecordCodec<TreeQuery> CODEC = RecordCodec.of(TreeQuery.class);

  /** A request batch of reads. The reply answers as many of them as fit, and at least the first. */
  record Read(Run run) implements TreeQuery {}

  /**
   * A piece of the answer to a single read, from this byte of its body on. The reply is {@link TreeReply.Piece} or {@link TreeReply.Busy}.
   *
   * @param token random for each read. The replica keeps the answer under it until the last piece
   */
  @Since(3)
  record ReadPiece(Run run, long token, int offset, int maxPieceBytes) implements TreeQuery {}

  /** Waits until the tree is beyond the position. The reply is {@link TreeReply.Page} or {@link TreeReply.Forgotten}. */
  record ChangesAfter(Position position) implements TreeQuery {}

  /** The reply is {@link TreeReply.Summary}. */
  record Summarize() implements TreeQuery {}

  /** The reply is {@link TreeReply.ImportState}. */
  record DescribeImport() implements TreeQuery {}

  /**
   * The next znodes of a view, after this path. The reply is {@link TreeReply.ViewPage}, {@link TreeReply.ViewLost}, or
   * {@link TreeReply.ZnodeTooLarge} if the next znode has more than {@code maxBytes}.
   */
  record ReadView(long token, Optional<String> after, long maxBytes) implements TreeQuery {}

  // For administrators. A list begins at start, or at the first item after it. A missing znode or session gives NotFound.

  /** The reply is {@link TreeReply.Described}. */
  record Describe(String path) implements TreeQuery {}

  /** The reply is {@link TreeReply.Data}. */
  record GetData(String path) implements TreeQuery {}

  /** The reply is {@link TreeReply.ChildPage}. */
  record ListChildren(String path, String start, int limit) implements TreeQuery {}

  /** The reply is a {@link TreeReply.ChildPage} in the order of creation. It has no next page. */
  @Since(8)
  record ListOldestChildren(String path, int limit) implements TreeQuery {}

  /** The reply is {@link TreeReply.SessionPage}. */
  record ListSessions(long start, int limit) implements TreeQuery {}

  /** The reply is {@link TreeReply.EphemeralPage}. */
  record ListEphemerals(long sessionId, String start, int limit) implements TreeQuery {}
}
