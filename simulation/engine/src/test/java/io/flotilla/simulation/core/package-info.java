/**
 * Text scenarios of the Raft core: commands and their expected results. The files are in this package's resources. {@code TextScenario} plays
 * them on a {@code CoreCluster}, which has no random faults. Everything happens at once and in order, unless a command says otherwise.
 */
package io.flotilla.simulation.core;
