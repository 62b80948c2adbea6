package io.flotilla.mapreduce.job;

import java.util.Collections;
import java.util.SortedMap;
import java.util.function.Supplier;

/**
 * Notes on this node which jobs it is planning. So it can tell a death during a planning from a clean stop, a partition and a change of
 * leader, which all look the same to the next coordinator. Thread-safe.
 */
public interface PlanningMarks {
  /** For a node that keeps nothing across its restarts. */
  PlanningMarks NONE = new PlanningMarks() {
    @Override
    public <T> T during(String jobId, Supplier<T> planning) {
      return planning.get();
    }

    @Override
    public SortedMap<String, Integer> deaths() {
      return Collections.emptySortedMap();
    }
  };

  /** Runs the planning, with a mark that stays only if the node dies. May block. */
  <T> T during(String jobId, Supplier<T> planning);

  /** How often this node has died while it was planning each job. A job is listed until {@link TaskRunner#jobEnded}. */
  SortedMap<String, Integer> deaths();
}
