package io.flotilla.cluster.history;

import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The events that nodes have reported to this one. Without them, a node's events would vanish when it dies or restarts. Thread-safe. */
public final class Sightings {
  record Sighting(String node, Event event) {}

  private final Set<Sighting> known = new LinkedHashSet<>();

  /** Returns all known sightings, the oldest first. */
  synchronized List<Sighting> add(List<Chronicler.OfNode> answers) {
    answers.forEach(answer -> answer.events().forEach(event -> known.add(new Sighting(answer.id(), event))));
    return known.stream().sorted(Comparator.comparingLong(sighting -> sighting.event.timeMillis())).toList();
  }

  synchronized void forgetBefore(long timeMillis) {
    known.removeIf(sighting -> sighting.event.timeMillis() < timeMillis);
  }
}
