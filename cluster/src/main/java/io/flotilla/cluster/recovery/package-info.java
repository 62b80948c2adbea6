/**
 * Brings back the groups that have lost exactly half of their voters, when an operator names the lost nodes.
 *
 * <p>Start with {@link io.flotilla.cluster.recovery.RecoveryAdmin}, which checks that exactly the named nodes are silent. A
 * {@code Recovery} then works in rounds: it reaches the replicas through {@code Survivors}, and {@code Diagnosis} decides what
 * each group needs. The rule that lets half of a group decide is in {@link io.flotilla.raft.Quorum}.
 *
 * <p>The package stores nothing and edits no log. So any node can repeat a recovery that was interrupted.
 */
package io.flotilla.cluster.recovery;
