package io.flotilla.net;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the nodes that have had no connection for longer than a restart takes. Not thread-safe. */
final class Absences {
  private final int toleratedLooks;
  private Map<String, Long> looksWithoutConnection = Map.of();

  Absences(int toleratedLooks) {
    this.toleratedLooks = toleratedLooks;
  }

  /** Returns the addresses to report. Each absence is reported once. */
  List<String> look(Collection<String> expected, Set<String> connected) {
    Map<String, Long> absent = new HashMap<>();
    for (String address : expected) {
      if (!connected.contains(address)) {
        absent.put(address, looksWithoutConnection.getOrDefault(address, 0L) + 1);
      }
    }
    looksWithoutConnection = absent;
    return absent.keySet().stream().filter(address -> absent.get(address) == toleratedLooks + 1L).sorted().toList();
  }
}
