/**
 * The event loops of a node: a few threads that serve the ports and the links, and run the actors on a request's path.
 *
 * <p>Start with {@link io.flotilla.port.loop.EventLoops}. {@link io.flotilla.port.loop.LoopDispatcher} makes a Pekko
 * dispatcher of them, and each {@link io.flotilla.port.loop.Loop} queues the actors that wait for its thread.
 *
 * <p>Nothing slow may run on a loop, because Raft's heartbeats share it. If it happens anyway,
 * {@link io.flotilla.port.loop.LoopWatch} moves the other actors to spare threads.
 */
package io.flotilla.port.loop;
