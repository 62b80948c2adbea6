/**
 * What can be wrong with a node that runs. Start with {@link io.flotilla.cluster.health.NodeCondition}. Only {@code NodeHealth}
 * judges a node. Probes, operators' commands and metrics read its {@link io.flotilla.cluster.health.ClusterHealth}, and
 * each chooses which conditions count.
 */
package io.flotilla.cluster.health;
