package io.flotilla.zookeeper.tree;

import io.flotilla.codec.MalformedException;
import io.flotilla.zookeeper.wire.Opcode;

/** Recognises large multis, the import of a subtree, and the requests whose time grows with the tree. All others visit about a megabyte at most. */
final class SlowRequests {
  private static final int MANY_EPHEMERALS = 5_000;
  private static final long LARGE_TREE_BYTES = 4 << 20;
  /** A command that ends sessions is shorter. So most writes are not decoded twice. */
  private static final int MAX_ENDING_BYTES = 32;

  /** About 10,000 deletes. */
  private static final int LARGE_MULTI_BYTES = 256 * 1024;

  private SlowRequests() {}

  /** The end of a session deletes all of its ephemeral znodes at once. */
  static boolean isSlowCommand(Tree tree, byte[] bytes) {
    if (tree.subtree.isPresent() && isImportStep(bytes)) {
      return true;
    }
    boolean mayEndMany = tree.znodes.ephemeralCount() >= MANY_EPHEMERALS && bytes.length <= MAX_ENDING_BYTES;
    if (!mayEndMany && bytes.length < LARGE_MULTI_BYTES) {
      return false;
    }
    try {
      TreeCommand command = TreeCommand.CODEC.decode(bytes);
      return mayEndMany ? endsSessions(command) : isMulti(command);
    } catch (MalformedException _) {
      return false;
    }
  }

  private static boolean endsSessions(TreeCommand command) {
    return command instanceof TreeCommand.Close || command instanceof TreeCommand.Sweep || command instanceof TreeCommand.RaiseZxid;
  }

  private static boolean isImportStep(byte[] bytes) {
    try {
      return TreeCommand.CODEC.decode(bytes) instanceof TreeCommand.ImportStep;
    } catch (MalformedException _) {
      return false;
    }
  }

  /** A large request is alone in its batch, and so never in a mixed one. */
  private static boolean isMulti(TreeCommand command) {
    TreeCommand bare = command instanceof TreeCommand.WriteWithinQuotas within ? within.write() : command;
    return bare instanceof TreeCommand.Write write
        && write.run().operations().stream().anyMatch(operation -> operation.opcode() == Opcode.MULTI.number());
  }

  static boolean isSlowQuery(Tree tree, byte[] bytes) {
    if (tree.znodes.sizeBytes() < LARGE_TREE_BYTES) {
      return false;
    }
    try {
      TreeQuery query = TreeQuery.CODEC.decode(bytes);
      return query instanceof TreeQuery.ReadPiece || query instanceof TreeQuery.ListOldestChildren
          || (query instanceof TreeQuery.Read(var run) && visitsAll(run));
    } catch (MalformedException _) {
      return false;
    }
  }

  /** These requests do not stop when their answer is full. */
  private static boolean visitsAll(Run run) {
    for (Run.Operation operation : run.operations()) {
      if (operation.opcode() == Opcode.GET_ALL_CHILDREN_NUMBER.number() || operation.opcode() == Opcode.GET_EPHEMERALS.number()) {
        return true;
      }
    }
    return false;
  }
}
