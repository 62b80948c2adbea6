/**
 * Support for the long, blocking work of commands. Such work reports through a {@code CommandContext}, and fails with a
 * {@code CommandFailedException}. So it needs no terminal, and also runs in the simulation.
 * {@code WholeStart} protects the blocking start of a node or a client from interrupts.
 */
package io.flotilla.work;
