/**
 * The file store in the simulation. Its real blocking code runs in fibers, on {@code SimulatedThreads}, {@code SimulatedDisk} and
 * {@code SimulatedPort}.
 *
 * <p>Begin with {@code FileStory}, which builds the cluster. {@code LatestNamespace} follows the log. {@code ChunkLaws} compares it with
 * the disks, and {@code History} compares each {@code Call} with the {@code Model}. A new kind of call needs only a new record
 * in {@code Call}, or in {@code StampedCall} if clients may repeat it.
 */
package io.flotilla.simulation.scenario.files;
