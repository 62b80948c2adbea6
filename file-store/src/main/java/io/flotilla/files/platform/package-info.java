/**
 * What the file store needs from a machine: threads, a disk and connections. {@code io.flotilla.files.process} has the real ones,
 * and the simulation has its own. So both run the same blocking code.
 *
 * <p>That code follows two rules. It waits only through these interfaces, and never while it holds a lock.
 */
package io.flotilla.files.platform;
