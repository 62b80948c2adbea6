/**
 * A repository: many backups in a folder or bucket, which share the bytes of the files. Start with {@code Repository},
 * which has the layout. {@code PackWriter} stores slices of pieces, {@code KnownSlices} finds those that are already
 * there, and {@code Pruning} deletes, once {@code Survivors} has checked what stays. In a bucket, {@code Sweep} then frees
 * old versions and unfinished uploads. {@code RunMark} lets commands run side by side.
 *
 * <p>Rules: a file gets its name only when it is whole, and never changes afterwards. A backup exists once its manifest
 * does. Lists of slices are sorted and stay on the disk, so memory grows only with the number of packs.
 */
package io.flotilla.backup.repository;
