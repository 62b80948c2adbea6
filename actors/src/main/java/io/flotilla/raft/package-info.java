/**
 * Raft as a pure function: a replica's state and one input give its next state and the effects. The actors in {@code io.flotilla.raft.actor} pass
 * the inputs in and carry out the effects. References like §5.3 mean the extended Raft paper, and "thesis" means Ongaro's dissertation.
 *
 * <p>Start here:
 *
 * <ol>
 *   <li>{@link io.flotilla.raft.RaftCore#step} passes each input to its handler.
 *   <li>{@link io.flotilla.raft.Input} and {@link io.flotilla.raft.Effect} list everything that goes in and comes out.
 *   <li>{@link io.flotilla.raft.RaftState}, {@link io.flotilla.raft.Role} and {@link io.flotilla.raft.RaftMessage} are the paper's Figure 2 as
 *       records.
 * </ol>
 *
 * <p>Then follow a write: {@code Replication.onPropose} on the leader, {@code Following.onAppendEntries} on a follower, {@code
 * RaftCore.onPersisted} on each server once its entries are on disk (a follower acknowledges them, the leader counts itself),
 * {@code Replication.onAppendAccepted} and {@code maybeCommit} on the leader again.
 * Next, follow an election through {@code Elections}, from {@code onElectionTimeout} to {@code onVoteGranted}. {@code Reads}, {@code
 * FollowerReads}, {@code FollowerCommit}, {@code MembershipChanges}, {@code Transfers}, {@code Witnesses}, {@code Resting} and {@code Stalls}
 * can wait until you need them.
 *
 * <p>These rules hold in the package:
 *
 * <ul>
 *   <li>The core uses no actor, clock, disk, logger or random source. {@code CorePurityTest} checks this.
 *   <li>A vote or an acknowledgement is sent only when it is durable. {@link io.flotilla.raft.Writes} keeps it until then.
 *   <li>Only {@code RoleChanges} changes the kind of role, and only {@link io.flotilla.raft.Quorum} decides what a majority is.
 *   <li>Only {@link io.flotilla.raft.Contacts} decides whether a leader or a quorum is alive.
 *   <li>Invariants are checked in production. A replica that breaks one stops.
 * </ul>
 */
package io.flotilla.raft;
