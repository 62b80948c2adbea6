/**
 * Membership and reachability, by Pekko Cluster. Start at {@link io.flotilla.cluster.membership.ClusterMembers}. It keeps the
 * members equal to the nodes of the registry, and offers the verdicts of Pekko's failure detector. Decision 0012 gives
 * the reasons.
 *
 * <p>Rule: nothing here may stop a node or block its messages, because Raft must not depend on it.
 */
package io.flotilla.cluster.membership;
