package io.flotilla.cluster.host;

import io.flotilla.codec.RecordCodec;
import java.util.Collection;
import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The record that a node stores about itself. The node starts its replicas from this record without asking another node. Otherwise no group could
 * elect a leader before {@code meta} has one. Immutable.
 *
 * <p>The record is in the same database as the replicas' journals. If the database is lost, the record is lost as well, and the node cannot
 * start a replica that has forgotten its votes.
 *
 * @param folderId identifies the node's data; a new database has a new id
 * @param founders the first nodes of the cluster, with the ids of their data folders; empty until this node knows them
 * @param replicas the node's replicas, by group
 * @param leaving groups whose replica is being deleted. It must not start again, because a part of its data may already be deleted
 * @param addresses the nodes of the cluster. After a restart, the replicas must reach members that are not in the node's configuration
 */
record NodeRecord(String folderId, SortedMap<String, String> founders, SortedMap<String, HostedReplica> replicas,
    SortedSet<String> leaving, SortedMap<String, String> addresses) {
  static final RecordCodec<NodeRecord> CODEC = RecordCodec.of(NodeRecord.class);

  NodeRecord {
    founders = Collections.unmodifiableSortedMap(new TreeMap<>(founders));
    replicas = Collections.unmodifiableSortedMap(new TreeMap<>(replicas));
    leaving = Collections.unmodifiableSortedSet(new TreeSet<>(leaving));
    addresses = Collections.unmodifiableSortedMap(new TreeMap<>(addresses));
  }

  static NodeRecord blank(String folderId) {
    return new NodeRecord(folderId, new TreeMap<>(), new TreeMap<>(), new TreeSet<>(), new TreeMap<>());
  }

  NodeRecord withAddresses(SortedMap<String, String> latest) {
    return new NodeRecord(folderId, founders, replicas, leaving, latest);
  }

  /** Adds the founders of the cluster, and this node's replicas of the first groups. */
  NodeRecord foundedBy(SortedMap<String, String> nodes, Collection<HostedReplica> firstReplicas) {
    SortedMap<String, HostedReplica> more = new TreeMap<>(replicas);
    firstReplicas.forEach(replica -> more.put(replica.groupId(), replica));
    return new NodeRecord(folderId, nodes, more, leaving, addresses);
  }

  NodeRecord with(HostedReplica replica) {
    SortedMap<String, HostedReplica> more = new TreeMap<>(replicas);
    more.put(replica.groupId(), replica);
    return new NodeRecord(folderId, founders, more, leaving, addresses);
  }

  NodeRecord withLeaving(String groupId) {
    SortedSet<String> more = new TreeSet<>(leaving);
    more.add(groupId);
    return new NodeRecord(folderId, founders, replicas, more, addresses);
  }

  NodeRecord without(String groupId) {
    SortedMap<String, HostedReplica> fewer = new TreeMap<>(replicas);
    fewer.remove(groupId);
    SortedSet<String> stillLeaving = new TreeSet<>(leaving);
    stillLeaving.remove(groupId);
    return new NodeRecord(folderId, founders, fewer, stillLeaving, addresses);
  }
}
