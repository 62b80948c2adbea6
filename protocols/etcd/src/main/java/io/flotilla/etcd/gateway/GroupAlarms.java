package io.flotilla.etcd.gateway;

import io.flotilla.cluster.health.NodeCondition;
import io.flotilla.etcd.wire.ClusterMessages.AlarmMember;
import io.flotilla.etcd.wire.ClusterMessages.AlarmType;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.Quorum;
import io.flotilla.raft.actor.ReplicaStatus;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * The alarms of all members. Pure.
 *
 * @param replicas those that run and have answered. They are needed only if a member is full
 */
record GroupAlarms(List<MemberAlarms> members, List<ReplicaStatus> replicas) {
  List<AlarmMember> all() {
    return list((_, _) -> true);
  }

  /**
   * The node's own alarms, and those of others that concern the whole group. In etcd, each alarm stops the cluster, so
   * {@code etcdctl endpoint health} fails at each node that lists any.
   */
  List<AlarmMember> listedAt(String self) {
    return list((member, type) -> member.nodeId().equals(self) || concernsGroup(member, type));
  }

  private boolean concernsGroup(MemberAlarms member, AlarmType type) {
    return type == AlarmType.NOSPACE ? refusesWrites() : member.areAllSuspect();
  }

  private List<AlarmMember> list(BiPredicate<MemberAlarms, AlarmType> isListed) {
    return members.stream().flatMap(member -> member.types().stream().filter(type -> isListed.test(member, type))
        .map(type -> new AlarmMember(Replicas.memberIdOf(member.nodeId()), type))).toList();
  }

  /**
   * The leader needs room in its own store, and on the disks of a quorum that answers. A witness does not make up for the
   * leader's disk. These are the rules of Raft's {@code CommandFilter}.
   */
  private boolean refusesWrites() {
    Optional<ReplicaStatus> leader =
        replicas.stream().filter(replica -> replica.leaderId().equals(Optional.of(replica.self()))).findFirst();
    if (replicas.isEmpty() || leader.filter(found -> has(found.self(), NodeCondition.Kind.FULL_STORE)).isPresent()) {
      return true;
    }
    boolean isLeadersDiskFull = leader.filter(found -> has(found.self(), NodeCondition.Kind.FULL_DISK)).isPresent();
    return !Quorum.has(leader.orElse(replicas.getFirst()).membership(),
        voter -> hasRoom(voter) && !(voter.isWitness() && isLeadersDiskFull));
  }

  private boolean hasRoom(PeerId voter) {
    return replicas.stream().anyMatch(replica -> replica.self().equals(voter)) && !has(voter, NodeCondition.Kind.FULL_DISK);
  }

  private boolean has(PeerId replica, NodeCondition.Kind kind) {
    return members.stream().filter(member -> member.nodeId().equals(replica.node()))
        .flatMap(member -> member.conditions().stream()).anyMatch(condition -> condition.kind() == kind);
  }
}
