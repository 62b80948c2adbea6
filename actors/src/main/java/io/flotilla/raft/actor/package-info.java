/**
 * The actors that run {@link io.flotilla.raft.RaftCore}. Start with {@link io.flotilla.raft.actor.RaftClientProtocol}, the messages of a group's
 * clients. Then read {@code RaftPeer}, which feeds the core and carries out its effects. {@code RaftLog} writes to disk, and
 * {@code StateMachineActor} applies commands and answers clients. {@link io.flotilla.raft.actor.ReplicaSupervisor} runs these three as one
 * replica.
 *
 * <p>A write takes this path. {@code Requests} reach the leader's peer, and the core appends the commands to its log. In the same step, the peer
 * sends the entries to its log actor and to the followers ({@link io.flotilla.raft.actor.Network}). The log actor writes one batch at a time,
 * and {@code WriteQueue} collects the next one. Once a majority has an entry on disk, the core commits it. The leader's state machine applies it
 * and replies directly to the client, which is the router of the node that received the request. The followers learn about the commit with the next
 * append or heartbeat. Then their state machines apply the entry too. With three voters, a follower may also commit the entry itself, and answer the
 * writes of its own node ({@code FollowerCommit}).
 *
 * <p>A read takes this path. The peer passes all reads of a message to the core as one ({@code Reads.onRead}). The core sends a numbered
 * heartbeat. Once a majority has answered it ({@code Replication.onAppendAccepted}, {@code Reads.maybeConfirm}), the peer sends the queries to the
 * state machine, behind the commands that they must see. A follower answers reads too, once it has applied the read index that it has asked the
 * leader for ({@code FollowerReads}).
 *
 * <p>A state machine may keep its records on disk ({@link io.flotilla.raft.machine.Spilling}). {@code NodeBudget} says when they are spilled, and
 * {@code PushBack} slows a follower whose disk is behind. Its snapshots have files, which travel as a {@code SnapshotBundle}.
 *
 * <p>To run a replica, create a {@link io.flotilla.raft.actor.ReplicaSpec}, and spawn {@link io.flotilla.raft.actor.ReplicaSupervisor} under the
 * user guardian with the name from {@link io.flotilla.raft.actor.RaftPaths}.
 */
package io.flotilla.raft.actor;
