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
 *
 * <p>A request takes three steps:
 * <ol>
 *   <li>The proposer sends {@code Prepare} with a new ballot to all acceptors.
 *   <li>From a majority's replies it takes the content with the highest ballot, applies the request, and sends {@code Accept}.
 *   <li>It responds when a majority has the result on disk, even for a version mismatch. After a conflict, it backs off for
 *       a random time, and retries with a higher ballot.
 * </ol>
 *
 * <p>A read first asks without a ballot. If a majority has the same content, it needs one round trip and no disk write.
 *
 * <p>A deletion leaves a tombstone. The leader of {@code meta} runs a sweep when 1,000 names have no value, or its voters have
 * changed. The sweep copies each register to the new acceptors, raises the epoch, and removes the tombstones that all
 * acceptors have. Requests continue meanwhile.
 */
package io.flotilla.cluster.register;
