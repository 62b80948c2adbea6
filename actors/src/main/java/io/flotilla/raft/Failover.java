package io.flotilla.raft;

import java.util.Optional;

/** Whether a group with a witness could replace its leader now. */
public enum Failover {
  /** The other data voters have all that the witness knows of, so the witness would vote for one of them. */
  READY,
  /** The witness may know of entries that only the leader's side has. It would then refuse the other side. */
  WAITING;

  /** Empty unless this replica leads a group with a witness among its voters. */
  public static Optional<Failover> of(RaftState state) {
    return Witnesses.failover(state);
  }
}
