/**
 * Makes one node follow the registry. Start at the actor {@link io.flotilla.cluster.host.GroupManager}, which lists its parts. Their
 * decisions are pure: {@code Reconciliation} says which replicas to start and remove, and {@code Founding} whether a new node may found the cluster.
 *
 * <p>{@code IdentityCheck} decides which nodes belong to the cluster, and {@link io.flotilla.cluster.host.NodeGate} drops the messages
 * of all others.
 *
 * <p>Rules: a node starts the replicas in its own record without asking another node. It deletes a replica only after a linearizable read of its
 * own cluster's registry, and only after the group was removed, or the replica is no longer a member in the group's log. A voter that has lost its data never
 * votes again under its old membership. A node that left a group can join again only after its old replica is deleted.
 */
package io.flotilla.cluster.host;
