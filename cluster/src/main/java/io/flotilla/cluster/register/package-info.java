/**
 * Registers: small values without a leader, by CASPaxos (Rystsov, 2018). Each name is its own instance of single-decree
 * Paxos, in which a proposer applies a request to the content that it finds.
 *
 * <p>Start with {@code AcceptorProtocol}. The rules are in {@code Acceptor}, {@code Proposer} and {@code Proposal}, which
 * use no clock, disk or actor. {@code AcceptorActor} adds the disk, and {@code ProposerActor} the timers, with
 * {@code Pacing}. A request enters through {@code ProposerClient}, and {@code RegisterService} puts all this on a node.
 *
 * <p>A {@code RegisterEpoch} names the acceptors. {@code EpochMachine} stores it in {@code meta}, but each question
 * carries it, and {@code Acceptors} learns it from the answers. So only a cluster's first request needs a leader.
 * {@code Sweep} changes the acceptors and removes tombstones, when {@code Sweeper} starts it.
 */
package io.flotilla.cluster.register;
