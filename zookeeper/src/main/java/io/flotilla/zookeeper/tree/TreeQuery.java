package io.flotilla.zookeeper.tree;

import io.flotilla.codec.RecordCodec;
import java.util.Optional;

/** The queries of the tree's group. */
public sealed interface TreeQuery {
  RecordCodec<TreeQuery> CODEC = RecordCodec.of(TreeQuery.class);

  /** A run of reads. The reply answers as many of them as fit, and at least the first. */
  record Read(Run run) implements TreeQuery {}

  /** Waits until the tree is beyond the position. The reply is {@link TreeReply.Page} or {@link TreeReply.Forgotten}. */
  record ChangesAfter(Position position) implements TreeQuery {}

  /** The reply is {@link TreeReply.Summary}. */
  record Summarize() implements TreeQuery {}

  /** The reply is {@link TreeReply.ImportState}. */
  record DescribeImport() implements TreeQuery {}

  /** The next znodes of a view, after this path. The reply is {@link TreeReply.ViewPage} or {@link TreeReply.NoView}. */
  record ReadView(long token, Optional<String> after) implements TreeQuery {}
}
