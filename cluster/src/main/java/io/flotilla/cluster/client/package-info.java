/**
 * Sends requests to the replicated state machine of a group. Start at {@link io.flotilla.cluster.client.GroupClient}. Behind it, the actor {@link
 * io.flotilla.cluster.client.GroupRouter} sends requests, retries them and ends them at their time limit. It follows two sets of pure
 * rules: {@code LeaderBelief} for each group, and {@code Delivery} for each request.
 *
 * <p>In another JVM, {@code ViewFollower} first asks the nodes for the groups and their addresses.
 */
package io.flotilla.cluster.client;
