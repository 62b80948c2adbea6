/**
 * The routes that every node has, whatever its services: groups, nodes, upgrades, recovery, probes, metrics and the console's files.
 */
package io.flotilla.http.cluster;
