package io.flotilla.etcd.gateway;

import io.flotilla.cluster.check.CheckVerdict;
import io.flotilla.cluster.health.NodeCondition;
import io.flotilla.etcd.wire.ClusterMessages.AlarmType;
import io.flotilla.raft.PeerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The alarms of one member, from its node's conditions and the last consistency check of etcd's group. Pure. */
record MemberAlarms(String nodeId, List<NodeCondition> conditions, Optional<CheckVerdict> lastVerdict) {
  List<AlarmType> types() {
    List<AlarmType> types = new ArrayList<>();
    if (conditions.stream().anyMatch(NodeCondition::isFull)) {
      types.add(AlarmType.NOSPACE);
    }
    if (differsFromMajority() || (areAllSuspect() && !PeerId.isWitness(nodeId))) {
      types.add(AlarmType.CORRUPT);
    }
    return types;
  }

  boolean differsFromMajority() {
    return conditions.stream().anyMatch(condition -> condition.quarantines(EtcdGroup.ID))
        || lastVerdict.filter(verdict -> verdict.minority().contains(nodeId)).isPresent();
  }

  /** Whether the replicas differ, and no majority agrees. */
  boolean areAllSuspect() {
    return lastVerdict.filter(verdict -> verdict.outcome() == CheckVerdict.Outcome.DIFFERENT && verdict.minority().isEmpty()).isPresent();
  }
}
