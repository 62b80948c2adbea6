package io.flotilla.mapreduce.scheduler;

import java.util.Collections;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * What this coordinator knows about the plan of a job that has not ended.
 *
 * @param sinceMillis when the planning in progress began
 * @param heapBytes the size of the plan; 0 if it is not known yet
 * @param deathsByNode how often each node has died while it planned the job
 */
record PlanState(OptionalLong sinceMillis, long heapBytes, Map<String, Integer> deathsByNode) {
  static final PlanState NONE = new PlanState(OptionalLong.empty(), 0, Map.of());

  boolean isInProgress() {
    return sinceMillis.isPresent();
  }

  int deaths() {
    return deathsByNode.values().stream().mapToInt(Integer::intValue).sum();
  }

  PlanState withSince(OptionalLong millis) {
    return new PlanState(millis, heapBytes, deathsByNode);
  }

  PlanState withHeapBytes(long bytes) {
    return new PlanState(sinceMillis, bytes, deathsByNode);
  }

  PlanState withDeaths(String node, int deaths) {
    Map<String, Integer> more = new TreeMap<>(deathsByNode);
    more.merge(node, deaths, Math::max);
    return new PlanState(sinceMillis, heapBytes, Collections.unmodifiableMap(more));
  }
}
