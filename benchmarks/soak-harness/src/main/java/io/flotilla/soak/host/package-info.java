/**
 * The machines of the soak. A {@link io.flotilla.soak.host.Cluster} has four {@link io.flotilla.soak.host.Host}s, each with a network
 * namespace, a disk, a clock and a node. The {@link io.flotilla.soak.host.Operator} uses the archive's command line.
 */
package io.flotilla.soak.host;
