package io.flotilla.soak.check;

import io.flotilla.soak.host.Resource;
import io.flotilla.soak.host.Usage;
import java.util.List;
import java.util.Locale;

/** Checks that one process uses no more in the last quarter of the run than in the third. Medians ignore the peaks after a fault. */
public final class Leaks {
  private static final double ALLOWED_SHARE = 0.1;

  private Leaks() {}

  /** Takes the samples of one host from the second half of the run, in the order of time. */
  public static Finding check(Resource resource, List<Usage> half) {
    String rule = "No leak of " + resource.title();
    if (half.size() < 2 || half.getFirst().pid() != half.getLast().pid()) {
      return Finding.undecided(rule, "needs two samples of one process");
    }
    double earlier = median(resource, half.subList(0, half.size() / 2));
    double later = median(resource, half.subList(half.size() / 2, half.size()));
    double limit = earlier + Math.max(earlier * ALLOWED_SHARE, noise(resource));
    String evidence = String.format(Locale.ROOT, "%s: %.0f, then %.0f of at most %.0f %s", half.getFirst().host(), earlier, later, limit,
        resource.unit()).strip();
    return later <= limit ? Finding.passed(rule, evidence) : Finding.failed(rule, evidence);
  }

  /** Growth that is allowed even if it exceeds a tenth: about one step in which the resource is allocated or freed. */
  private static double noise(Resource resource) {
    return switch (resource) {
      case LIVE_HEAP, DIRECT_MEMORY -> 8;
      case RESIDENT_MEMORY -> 0;
      case THREADS -> 8;
      case OPEN_FILES -> 20;
      case DISK -> 48;
    };
  }

  private static double median(Resource resource, List<Usage> samples) {
    double[] sorted = samples.stream().mapToDouble(sample -> sample.amount(resource)).sorted().toArray();
    return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
  }
}
