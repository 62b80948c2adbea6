/**
 * Moves a whole tree in or out, from any node. {@link io.flotilla.zookeeper.transfer.TreeImports} sends the steps of an
 * import or a restore, and {@link io.flotilla.zookeeper.transfer.TreeBackup} reads the znodes of one moment.
 */
package io.flotilla.zookeeper.transfer;
