/**
 * What a node's requests and rounds share: the client of the namespace, the {@link io.flotilla.files.node.Roster} of nodes with the
 * rule of placement, the nodes to avoid, and {@link io.flotilla.files.node.Copies}, which finds a good copy of each block.
 */
package io.flotilla.files.node;
