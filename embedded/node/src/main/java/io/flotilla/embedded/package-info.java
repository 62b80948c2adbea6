/**
 * A node inside an application. The guide is {@code docs/embedding.md}.
 *
 * <p>Start at {@link io.flotilla.embedded.FlotillaNode}. It gives the application a client of the store, and a
 * {@link io.flotilla.embedded.MachineGroup} for each of its own state machines.
 *
 * <p>Rules: the node never ends the JVM, and changes nothing that the JVM shares. Every result completes, even if the node stops.
 */
package io.flotilla.embedded;
