/**
 * A cluster on this machine: {@code up}, {@code down} and {@code status}. Start at {@code UpCommand}. {@code ClusterPlanner} chooses
 * the ports, {@code ClusterStart} starts the processes, and {@code LocalCluster} finds and stops them.
 */
package io.flotilla.cli.local;
