/**
 * Implement {@link io.flotilla.raft.machine.StateMachine} to replicate your own data. With
 * {@link io.flotilla.raft.machine.SectionedStateMachine}, several state machines share one log.
 * {@link io.flotilla.raft.machine.LeveledStateMachine} lets replicas of two versions share a group.
 * {@link io.flotilla.raft.machine.CopyOnWriteTree} is a sorted map for large states, whose snapshots copy nothing.
 */
package io.flotilla.raft.machine;
