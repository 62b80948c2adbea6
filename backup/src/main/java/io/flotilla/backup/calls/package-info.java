/**
 * The calls of a command to a cluster. The command line sends them over HTTP, and the simulation to its nodes.
 *
 * <p>Rules: each call is safe to repeat, and its implementation repeats it while the cluster is unavailable. A refusal is a
 * {@code CommandFailedException}.
 */
package io.flotilla.backup.calls;
