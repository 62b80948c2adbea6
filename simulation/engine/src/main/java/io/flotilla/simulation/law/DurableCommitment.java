package io.flotilla.simulation.law;

import io.flotilla.raft.Membership;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.RaftState;
import io.flotilla.raft.Role;
import java.util.HashMap;
import java.util.Map;

/**
 * A leader commits only what a majority has stored (§5.3). Stored means on disk at the moment of the commit, so this law looks at the disks. In
 * a joint membership it must be a majority of each half (§6). The law counts the majority itself, because the code under test may be wrong.
 * The same holds for a follower that commits an entry before any other replica.
 */
public final class DurableCommitment implements Law {
  private final Map<PeerId, Durable> disks = new HashMap<>();
  private long committedIndex;

  @Override
  public void stepped(Stepped stepped) {
    disks.put(stepped.peer(), stepped.durable());
    RaftState after = stepped.after();
    long index = after.commitIndex();
    boolean leads = after.role() instanceof Role.Leader;
    boolean isFirst = index > committedIndex;
    committedIndex = Math.max(committedIndex, index);
    if ((leads || isFirst) && index > stepped.before().commitIndex() && index > after.log().baseIndex()) {
      long term = after.log().termAt(index);
      Membership membership = leads ? stepped.before().log().membership() : after.log().membershipAt(index);
      Law.require(stepped.isQuorum(membership, peer -> holds(peer, index, term)),
          "Durable commitment: %s committed %d of term %d, but of %s these disks hold it: %s", stepped.peer(), index, term, membership,
          membership.members().stream().filter(peer -> holds(peer, index, term)).toList());
    }
  }

  private boolean holds(PeerId peer, long index, long term) {
    Durable disk = disks.get(peer);
    return disk != null && disk.holds(index, term);
  }
}
