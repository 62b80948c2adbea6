package io.flotilla.cluster.check;

import io.flotilla.cluster.check.CheckProtocol.HashReport;
import io.flotilla.cluster.registry.GroupEntry;
import io.flotilla.raft.actor.StateHash;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * What the replicas of a group report about a check at one moment. Pure.
 *
 * @param askedIndex the check in question. A later one replaces it, and serves its callers as well
 * @param reports by node, for each member with data. Empty if the node does not answer
 */
record HashSurvey(GroupEntry group, long askedIndex, SortedMap<String, Optional<HashReport>> reports) {
  long index() {
    return reports.keySet().stream().mapToLong(node -> hashOf(node).index()).reduce(askedIndex, Math::max);
  }

  /** Present once all replicas have their hashes. */
  Optional<Comparison> comparison() {
    SortedMap<String, SortedMap<String, String>> hashes = new TreeMap<>();
    Set<String> versions = new TreeSet<>();
    for (String node : reports.keySet()) {
      if (hashOf(node) instanceof StateHash.Hashed hashed && hashed.index() == index()) {
        hashes.put(node, hashed.parts());
        versions.add(reports.get(node).orElseThrow().version());
      }
    }
    return hashes.size() == reports.size() ? Optional.of(new Comparison(group, index(), hashes, versions)) : Optional.empty();
  }

  /** Whether all replicas are working on one check. If only some are, they may be replaying an old one after a restart. */
  boolean isInProgress() {
    return index() > 0 && failures().isEmpty()
        && reports.keySet().stream().noneMatch(node -> hashOf(node) instanceof StateHash.Hashed done && done.index() == index());
  }

  CheckReply.Running progress() {
    SortedMap<String, Long> bytes = new TreeMap<>();
    reports.keySet().forEach(node -> bytes.put(node, hashedBytesOf(node)));
    return new CheckReply.Running(index(), bytes);
  }

  /** Why no check can begin. */
  Optional<String> absences() {
    return ofAll(this::absenceOf);
  }

  /** Why this check cannot end, however long the caller waits. */
  Optional<String> failures() {
    return ofAll(node -> {
      if (hashOf(node) instanceof StateHash.NotHashed(long at, String reason) && at == index()) {
        return Optional.of("%s cannot hash its replica: %s".formatted(node, reason));
      }
      boolean hasMissed = hashOf(node).index() < index() && lastAppliedOf(node) >= index();
      return hasMissed ? Optional.of(node + " has missed the check, through a restart or a snapshot") : Optional.empty();
    });
  }

  /** Names the replicas that are neither done, nor further than in the earlier survey. */
  Optional<String> standstillsSince(HashSurvey earlier) {
    if (reports.keySet().stream().noneMatch(node -> hashOf(node).index() == index())) {
      return Optional.of(absences().orElse("no replica has a check at index " + index()));
    }
    return ofAll(node -> {
      boolean hasBegun = hashOf(node).index() == index();
      boolean isFurther = hasBegun
          ? hashOf(node) instanceof StateHash.Hashed || hashedBytesOf(node) > earlier.hashedBytesOf(node)
          : lastAppliedOf(node) > earlier.lastAppliedOf(node);
      String standstill = node + (hasBegun ? " makes no progress with its hash" : " does not reach index " + index());
      return isFurther ? Optional.empty() : Optional.of(absenceOf(node).orElse(standstill));
    });
  }

  private Optional<String> absenceOf(String node) {
    if (reports.get(node).isEmpty()) {
      return Optional.of(node + " does not answer");
    }
    return lastAppliedOf(node) < 0 ? Optional.of("the replica on %s does not run".formatted(node)) : Optional.empty();
  }

  private Optional<String> ofAll(Function<String, Optional<String>> problemOf) {
    return reports.keySet().stream().flatMap(node -> problemOf.apply(node).stream()).reduce((one, other) -> one + "; " + other);
  }

  private long hashedBytesOf(String node) {
    return hashOf(node).index() < index() ? 0 : switch (hashOf(node)) {
      case StateHash.Hashing hashing -> hashing.bytes();
      case StateHash.Hashed hashed -> hashed.bytes();
      case StateHash.NotHashed _ -> 0;
    };
  }

  private StateHash hashOf(String node) {
    return reports.get(node).map(HashReport::hash).orElse(StateHash.NONE);
  }

  private long lastAppliedOf(String node) {
    return reports.get(node).flatMap(HashReport::lastApplied).orElse(-1L);
  }
}
