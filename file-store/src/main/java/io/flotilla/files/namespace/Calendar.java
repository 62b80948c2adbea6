package io.flotilla.files.namespace;

import io.flotilla.codec.Since;
import java.util.Collections;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The date by which locks and lifecycle rules end. Each node reports its clock from time to time, and in between the date
 * advances with the group's time. The second fastest clock counts, so one wrong clock cannot end anything early.
 */
final class Calendar {
  /** The date before enough nodes have reported. Nothing has ended by then. */
  static final long UNKNOWN = 0;

  /** {@code leadsMillis} has, for each node, its clock minus the group's time. */
  @Since(3)
  record Clocks(SortedMap<String, Long> leadsMillis, boolean isOfOneNode) {
    static final Clocks NONE = new Clocks(Collections.emptySortedMap(), false);
  }

  private Clocks clocks = Clocks.NONE;
  private Optional<Long> leadMillis = Optional.empty();

  /** A report that arrives late only makes its node's clock seem slow. */
  NamespaceReply report(NamespaceCommand.ReportClock report, Set<String> announced, long timeMillis) {
    SortedMap<String, Long> leads = new TreeMap<>(clocks.leadsMillis);
    leads.keySet().removeAll(report.removed());
    leads.put(report.node(), report.wallMillis() - timeMillis);
    use(new Clocks(leads, announced.stream().filter(node -> !report.removed().contains(node)).count() <= 1));
    return new NamespaceReply.Done();
  }

  void use(Clocks next) {
    clocks = next;
    leadMillis = next.leadsMillis.values().stream().sorted(Comparator.reverseOrder()).skip(next.isOfOneNode ? 0 : 1)
        .findFirst();
  }

  Clocks clocks() {
    return clocks;
  }

  long dateAt(long timeMillis) {
    return leadMillis.isEmpty() ? UNKNOWN : timeMillis + leadMillis.get();
  }
}
