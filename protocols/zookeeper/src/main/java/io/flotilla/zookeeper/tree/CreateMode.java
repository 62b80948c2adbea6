package io.flotilla.zookeeper.tree;

import io.flotilla.zookeeper.wire.ErrorCode;
import io.flotilla.zookeeper.wire.Request;

/** The meaning of the flags of a create. */
record CreateMode(ZnodeKind kind, boolean isSequential) {
  static final long MAX_TTL_MILLIS = (1L << 40) - 1;

  static CreateMode of(Request.Create create, TreeCommand.Write command) throws Refusal {
    long ttlMillis = create.ttlMillis();
    CreateMode mode = switch (create.flags()) {
      case 0, 2 -> new CreateMode(ZnodeKind.PERSISTENT, create.flags() == 2);
      case 1, 3 -> new CreateMode(new ZnodeKind.Ephemeral(command.run().attachment().sessionId()), create.flags() == 3);
      case 4    -> new CreateMode(new ZnodeKind.Container(command.containerDelayMillis()), false);
      case 5, 6 -> new CreateMode(new ZnodeKind.Ttl(ttlMillis), create.flags() == 6);
      default   -> throw new Refusal(ErrorCode.BAD_ARGUMENTS);
    };
    boolean fitsTtl = mode.kind instanceof ZnodeKind.Ttl ? ttlMillis >= 1 && ttlMillis <= MAX_TTL_MILLIS : ttlMillis < 0;
    Refusal.unless(fitsTtl, ErrorCode.BAD_ARGUMENTS);
    return mode;
  }
}
