/**
 * Near-caches. {@code CachingClient} runs the client's own {@code HeldCache} against simulated nodes, and can stop it at
 * each step. {@code CacheStory} has the writers, and checks that the history of all clients is linearizable.
 */
package io.flotilla.simulation.scenario.cache;
