/**
 * etcd's API on simulated nodes, with the real gateways and the real state machine. Only the port is left out. Start at
 * {@code EtcdStory}.
 *
 * <p>{@code ModelStore} repeats the group's log on plain lists and maps. {@code ObservedStore} compares the replicas
 * with it, and the clients compare each answer with it: {@code KvClient}, {@code WatchClient} and {@code LeaseClient}.
 */
package io.flotilla.simulation.scenario.etcd;
