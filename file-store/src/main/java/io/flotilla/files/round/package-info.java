/**
 * Repair, drain, balance, scrubbing and the return of space. There is no coordinator: each node compares its files with the namespace,
 * round after round. {@code Task} has the rules as a pure function, and {@link io.flotilla.files.round.ChunkReconciler} runs one task at a
 * time. The {@link io.flotilla.files.round.Scrubber} only finds damage.
 */
package io.flotilla.files.round;
