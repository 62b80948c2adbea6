/** Simulates the key-value service and its clients. Start with {@link io.flotilla.simulation.kv.KvSimulation}. */
package io.flotilla.simulation.kv;
