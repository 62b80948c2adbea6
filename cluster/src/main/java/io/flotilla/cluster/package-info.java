/**
 * Keeps track of the nodes and Raft groups of a cluster, and sends requests to the groups. The key-value store and MapReduce build on it. Each
 * package uses only the packages above it in this list:
 *
 * <ul>
 *   <li>{@code sharding}: the shards, and the group that serves each of them;
 *   <li>this package: where nodes and replicas are. {@link io.flotilla.cluster.ClusterDirectory} has the latest {@link
 *       io.flotilla.cluster.ClusterView}, and {@link io.flotilla.cluster.NodeActors} finds the actors;
 *   <li>{@code health}: what can be wrong with a node that runs;
 *   <li>{@code duty}: runs work on the node that leads a group;
 *   <li>{@code throttle}: admission control, which lets a flood wait at its port;
 *   <li>{@code quota}: the storage quotas, as ports see them;
 *   <li>{@code links}: what nodes tell each other about their links;
 *   <li>{@code client}: sends requests to the leader of a group;
 *   <li>{@code registry}: the list of all nodes and groups, with the nodes that should have a replica of each group. The group {@code meta}
 *       replicates it, beside the sections in {@code MetaSection}. A {@code SectionClient} reaches one of those;
 *   <li>{@code host}: starts and removes the replicas of one node, as the registry demands;
 *   <li>{@code placement}: decides which nodes a group is on, which group a shard is in, and which node leads;
 *   <li>{@code planner}: the actors that collect the facts for these decisions, and carry them out;
 *   <li>{@code admin}: the commands of operators;
 *   <li>{@code upgrade}: raises the cluster's level after all nodes have a new version;
 *   <li>{@code recovery}: brings back the groups that have lost half of their voters;
 *   <li>{@code membership}: keeps Pekko Cluster's members equal to the nodes, for its failure detector;
 *   <li>{@code node}: wires these actors up for real and simulated nodes, and takes their services. {@code NodeContext} has the facilities
 *       that a service may use;
 *   <li>{@code access}: the names that may use the REST API, with their permissions and tokens;
 *   <li>{@code machines}: runs the state machines of an application;
 *   <li>{@code register}: small values without a leader;
 *   <li>{@code backup}: what the cluster knows about its backups;
 *   <li>{@code check}: compares the replicas of a group;
 *   <li>{@code metering}: stores the quotas, and finds their use;
 *   <li>{@code history} and {@code top}: recent events, and the busiest clients;
 *   <li>{@code wire}: serialization of the messages.
 * </ul>
 *
 * <p>When the members of a group change, these steps follow:
 *
 * <ol>
 *   <li>The {@code Planner}, or {@code RegistryAdmin} for an operator, stores the desired members in the registry.
 *   <li>Each node has a {@code GroupManager}, which reads the registry. If its node is a new member, it sends {@code HostCommand.StartReplica} to
 *       the node's root actor ({@code NodeGuardian} in the module {@code node}), which spawns a {@code ReplicaSupervisor}.
 *   <li>The {@code GroupManager} on the leader's node sends {@code RaftPeer.ChangeMembership} to the leader. When the change is complete, it
 *       reports {@code MembersInForce} to the registry.
 *   <li>Each node that left the group deletes its replica and reports {@code ReplicaRemoved}.
 * </ol>
 *
 * <p>A repair has the same steps, and gives the node a replica with a new number. See decision 0031.
 */
package io.flotilla.cluster;
