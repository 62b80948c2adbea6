package io.flotilla.zookeeper.gateway;

import io.flotilla.zookeeper.tree.TreeReply;

/** How a call to the tree has ended. */
public sealed interface TreeOutcome {
  record Replied(TreeReply reply) implements TreeOutcome {}

  /** Not applied: the group's memory or its disks are full. */
  record Full() implements TreeOutcome {}

  /** No reply. A command may have been applied, or may still be. */
  record Unknown() implements TreeOutcome {}
}
