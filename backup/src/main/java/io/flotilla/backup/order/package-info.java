/**
 * The contract of a backup's parts, and the order in which they are used. A node saves each part through a
 * {@code PartSaver}, in the order of {@code Saving}. A command loads it through a {@code PartLoader}, in the order of
 * {@code Restoring}.
 *
 * <p>Rule: this package names no service. A new service needs only a {@code BackupPart}, which has a saver and a loader.
 */
package io.flotilla.backup.order;
