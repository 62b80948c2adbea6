/**
 * {@code flotilla backup}. {@code BackupCommand} lists the subcommands, and {@code HttpCalls} sends their calls to a cluster.
 * The work itself is in {@code io.flotilla.backup}.
 */
package io.flotilla.cli.backup;
