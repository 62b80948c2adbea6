/**
 * Runs the state machines of an application, each in a group of its own.
 *
 * <p>Start at {@link io.flotilla.cluster.machines.MachineService}. Its {@link io.flotilla.cluster.machines.MachineClient}
 * stamps each command, and the {@code SessionMachine} around the application's machine applies each stamp only once.
 *
 * <p>A group keeps its machine's version in its log. {@link io.flotilla.cluster.machines.VersionRaiser} raises it, and a
 * {@code VersionGate} holds back the calls that need it.
 *
 * <p>Rules: the application's bytes are always wrapped, so they may have any form. An exception of its machine is a reply.
 * An error stops the replica.
 */
package io.flotilla.cluster.machines;
