package io.flotilla.cluster.history;

import io.flotilla.cluster.NodeQuestions.Target;
import io.flotilla.cluster.history.Sightings.Sighting;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.codec.Level;
import io.flotilla.text.KnownTexts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;

/**
 * The recent events of all nodes that answer now, or have answered this node earlier.
 *
 * @param events the newest first
 * @param complete false below the floor. Then only the answering node was asked
 */
public record History(List<Node> nodes, List<Entry> events, boolean complete) {
  private static final Target<Chronicler.GetEvents, Chronicler.OfNode> CHRONICLER = Target.since(Level.FLOOR, Chronicler.NAME, Duration.ofMillis(500));
  /** Nodes notice the same failure or move at slightly different times. */
  private static final Duration SAME_EVENT = Duration.ofSeconds(10);

  public record Node(String id, String version, long uptimeMillis) {}

  /** {@code seenBy} tells a failed node from a cut link: after a cut, each side reports the other. */
  public record Entry(long timeMillis, String kind, String text, SortedSet<String> seenBy) {}

  /** Another node may answer at an address, if nodes have just moved. */
  public static CompletionStage<History> gather(NodeContext node, Sightings known) {
    boolean asksAll = node.folderLevel() >= CHRONICLER.level();
    return node.questions().askAll(CHRONICLER, Chronicler.GetEvents::new).thenApply(answers ->
        of(answers.keySet().stream().flatMap(id -> answers.get(id).ifAnswered().filter(own -> own.id().equals(id)).stream()).toList(),
            asksAll, known));
  }

  static History of(List<Chronicler.OfNode> answers, boolean complete, Sightings known) {
    List<Node> nodes = answers.stream().map(each -> new Node(each.id(), each.version(), each.uptimeMillis()))
        .sorted(Comparator.comparing(Node::id)).toList();
    List<Entry> events = merged(known.add(answers)).reversed().stream().limit(EventLog.MAX_EVENTS).toList();
    if (events.size() == EventLog.MAX_EVENTS) {
      known.forgetBefore(events.getLast().timeMillis());
    }
    return new History(nodes, events, complete);
  }

  private static List<Entry> merged(List<Sighting> sightings) {
    List<Entry> entries = new ArrayList<>();
    Map<String, Entry> latest = new HashMap<>();
    // Only the winner of an election knows its reason.
    Map<String, String> fullTexts = new HashMap<>();
    sightings.stream().map(sighting -> sighting.event().text())
        .forEach(text -> KnownTexts.beforeReason(text).ifPresent(start -> fullTexts.putIfAbsent(start, text)));
    for (Sighting sighting : sightings) {
      Event event = sighting.event();
      String text = fullTexts.getOrDefault(event.text(), event.text());
      if (!latest.containsKey(text) || !isSame(latest.get(text), sighting)) {
        String kind = event.kind().name().toLowerCase(Locale.ROOT);
        entries.add(new Entry(event.timeMillis(), kind, text, new TreeSet<>()));
        latest.put(text, entries.getLast());
      }
      latest.get(text).seenBy.add(sighting.node());
    }
    return entries;
  }

  /** A node that was cut off learns of an election long after it. But each term has only one. */
  private static boolean isSame(Entry entry, Sighting sighting) {
    boolean isSoonAfter = sighting.event().timeMillis() - entry.timeMillis <= SAME_EVENT.toMillis();
    return sighting.event().kind() == Event.Kind.ELECTION || (isSoonAfter && !entry.seenBy.contains(sighting.node()));
  }
}
