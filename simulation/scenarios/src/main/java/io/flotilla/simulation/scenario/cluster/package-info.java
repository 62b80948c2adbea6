/** Scenarios of whole nodes: members, shards, placement, identity, upgrades and access. Most use {@code ShardStory}. */
package io.flotilla.simulation.scenario.cluster;
