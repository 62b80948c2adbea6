package io.flotilla.cluster.register;

import io.flotilla.codec.Since;

/** A node that has lost its folder, or that has left the acceptors and returns, is another acceptor, and begins empty. */
@Since(2)
public record AcceptorId(String node, String folderId, long firstEpoch) {}
