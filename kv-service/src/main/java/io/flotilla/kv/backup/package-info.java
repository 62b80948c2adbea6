/**
 * Backups of one moment, and their restore, as a node carries them out. Start at {@link io.flotilla.kv.backup.Backups}.
 * It makes {@code Attempt}s to stop the writes in all groups at once. A {@link io.flotilla.kv.backup.Backup} then reads
 * the views that the groups have kept. {@link io.flotilla.kv.backup.Restores} closes the groups, loads them, and opens
 * them again. The groups' side is in {@code WriteFreeze} and {@code Loader} of the package {@code store}.
 *
 * <p>Rules: this package knows no file and no HTTP. It keeps nothing that must outlast the node: a backup whose node dies
 * expires in the groups, and any node can continue a restore.
 */
package io.flotilla.kv.backup;
