/**
 * Makes a backup from the data folders that are left of a cluster. Only {@code flotilla backup salvage} loads this package.
 * Start with {@link io.flotilla.backup.salvage.Rescue}: it reads the replicas of {@code Folders}, lets
 * {@link io.flotilla.kv.salvage.Salvage} decide, and brings the keys into order in a {@code Spool}.
 * {@code OtherParts} chooses the source of all other parts, and a {@code Target} stores the result.
 *
 * <p>Rule: no file of a data folder is created or changed.
 */
package io.flotilla.backup.salvage;
