package io.flotilla.cluster.placement;

import io.flotilla.cluster.registry.GroupEntry;
import io.flotilla.cluster.registry.NodeState;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.raft.PeerId;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/** How many voters of each kind a group has, or should have. */
record VoterCounts(int data, int witnesses) {
  private static final int META_REPLICAS = 5;

  static VoterCounts of(Collection<String> voters) {
    int witnesses = (int) voters.stream().filter(PeerId::isWitness).count();
    return new VoterCounts(voters.size() - witnesses, witnesses);
  }

  static VoterCounts wantedBy(Survey survey, GroupEntry group) {
    return group.pinned() ? of(group.desired().voters()) : wantedBy(survey, group.id(), group.desired().voters());
  }

  /** What a group with these voters should have. A drain or a loss never takes it below the replication factor. */
  static VoterCounts wantedBy(Survey survey, String groupId, Collection<String> voters) {
    int factor = survey.settings().replicationFactor();
    int most = groupId.equals(Registry.META) ? Math.max(META_REPLICAS, factor) : factor;
    List<String> candidates = survey.candidatesFor(groupId);
    List<String> present = candidates.stream().filter(node -> !survey.isIn(node, NodeState.LOST)).toList();
    List<String> dataZones = present.stream().filter(node -> !PeerId.isWitness(node)).map(survey::zoneOf).toList();
    boolean hasWitness = of(present).witnesses > 0;
    // If no witness is left, a data node must take its seat.
    int least = Math.min(hasWitness ? of(voters).data : voters.size(), factor);
    // With an even factor, the witness's seat is an additional one, which only another witness can take.
    boolean awaitsWitness = factor % 2 == 0 && of(voters).witnesses > 0;
    if ((hasWitness || awaitsWitness) && needsTieBreaker(dataZones)) {
      VoterCounts paired = new VoterCounts(Math.clamp(2L * pairsIn(dataZones), least, most), 1).useful(factor);
      if (paired.witnesses > 0) {
        return paired;
      }
    }
    return new VoterCounts(Math.clamp(new VoterCounts(of(candidates).data, 0).useful(factor).data, Math.max(1, least), most), 0);
  }

  private static boolean needsTieBreaker(List<String> dataZones) {
    return dataZones.size() <= 2 || Set.copyOf(dataZones).size() == 2;
  }

  /** Both zones get equally many copies. Otherwise the smaller one and the witness would be no majority. */
  private static int pairsIn(List<String> dataZones) {
    return dataZones.stream().mapToInt(zone -> Collections.frequency(dataZones, zone)).reduce(dataZones.size() / 2, Math::min);
  }

  int total() {
    return data + witnesses;
  }

  /** How many zones these seats can use. A witness goes with two zones of data. */
  int zones() {
    return witnesses == 0 ? data : 2 + witnesses;
  }

  /**
   * These seats without one that does not help. An even number of voters survives no more failures than one voter fewer.
   * But a second copy protects against a lost disk, and an operator who sets an even factor wants its copies.
   */
  VoterCounts useful(int replicationFactor) {
    int even = data - data % 2;
    if (witnesses > 0) {
      return data < 2 ? new VoterCounts(data, 0) : new VoterCounts(even, 1);
    }
    boolean mayBeEven = data <= 2 || (replicationFactor % 2 == 0 && data <= replicationFactor);
    return data == even && !mayBeEven ? new VoterCounts(data - 1, 0) : this;
  }

  /** These seats, but no more than the present ones. A drain or a repair must not wait for further nodes. */
  VoterCounts withoutGrowthFrom(VoterCounts present) {
    if (total() <= present.total()) {
      return this;
    }
    return witnesses == 0 ? new VoterCounts(present.total(), 0) : present;
  }

  /** Whether these voters leave a seat of the node's kind free. */
  boolean haveRoomFor(String node, Collection<String> voters) {
    return PeerId.isWitness(node) ? of(voters).witnesses < witnesses : of(voters).data < data;
  }

  @Override
  public String toString() {
    return data + (witnesses == 0 ? " replicas" : " replicas and a witness");
  }
}
