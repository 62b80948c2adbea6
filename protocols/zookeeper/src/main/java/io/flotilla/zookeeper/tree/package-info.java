/**
 * The replicated tree of znodes with its sessions. The package is pure.
 *
 * <p>Begin with the protocol: {@link io.flotilla.zookeeper.tree.TreeCommand}, {@link io.flotilla.zookeeper.tree.TreeQuery} and
 * {@link io.flotilla.zookeeper.tree.TreeReply}. {@link io.flotilla.zookeeper.tree.TreeStateMachine} passes them to {@code Lifecycle},
 * {@code Writes} and {@code Reads}. These have ZooKeeper's rules, and check them in ZooKeeper's order, because the first failed check
 * decides the error code. All changes go through {@code Tree}, which can take them back.
 * {@code Imports} loads a whole tree, and {@code BackupView} reads one.
 */
package io.flotilla.zookeeper.tree;
