/**
 * Clusters of any size, whose traffic is counted. {@code LargeCluster} builds one, and {@code ScaleRun} is what happens
 * to it.
 */
package io.flotilla.simulation.scenario.scale;
