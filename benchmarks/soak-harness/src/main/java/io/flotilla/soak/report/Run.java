package io.flotilla.soak.report;

import io.flotilla.soak.check.Finding;
import io.flotilla.soak.host.Usage;
import io.flotilla.soak.load.Service;
import io.flotilla.soak.load.Worker;
import java.util.List;
import java.util.Map;

/**
 * Everything that the report shows.
 *
 * @param method the seed, the length and the machine
 */
public record Run(String method, List<Finding> findings, List<Episode> episodes, Map<Service, List<Worker.Attempt>> attempts,
    List<Usage> usage) {
  public boolean hasPassed() {
    return !findings.isEmpty() && findings.stream().allMatch(Finding::hasPassed);
  }
}
