package io.flotilla.files.chunk;

import io.flotilla.files.namespace.ChunkPort;
import io.flotilla.files.platform.FilePlatform;
import java.time.Duration;
import java.util.List;

/** Begins the chains of new chunks on the node {@code self}. */
public record Chains(String self, FilePlatform platform, LocalChunks local, Duration memberTimeout) {
  /** A writer leaves its chunk after this time, so that rounds can look after it. */
  public static final Duration MAX_AGE = Duration.ofMinutes(10);

  public Chain begin(long chunk, List<ChunkPort> members) throws MemberFailure {
    return members.getFirst().node().equals(self) ? beginHere(chunk, members.subList(1, members.size())) : beginThere(chunk, members);
  }

  Chain beginHere(long chunk, List<ChunkPort> successors) throws MemberFailure {
    return Member.begin(self, local, chunk, successors.isEmpty() ? Chain.END : beginThere(chunk, successors));
  }

  /** Each later member adds half a timeout. So the predecessor of a silent member gives up first, and reports it. */
  private Chain beginThere(long chunk, List<ChunkPort> members) throws MemberFailure {
    return RemoteChain.begin(platform, chunk, members, memberTimeout.multipliedBy(members.size() + 1L).dividedBy(2));
  }
}
