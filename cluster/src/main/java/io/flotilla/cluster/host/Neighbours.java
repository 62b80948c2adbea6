package io.flotilla.cluster.host;

import io.flotilla.cluster.host.GroupManager.Origin;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The origins of the nodes at other addresses. The manager asks them in rounds. Not thread-safe. */
final class Neighbours {
  private record Heard(Origin origin, boolean isStamped, long round) {}

  private final Map<String, Long> firstRounds = new TreeMap<>();
  private final Map<String, Heard> heard = new TreeMap<>();
  private final Map<String, Long> askedRounds = new HashMap<>();
  private long round;

  void nextRound() {
    round++;
  }

  /** From now on, these addresses are asked. Forgets all others, and returns the new ones. */
  List<String> watch(Set<String> addresses) {
    firstRounds.keySet().retainAll(addresses);
    heard.keySet().retainAll(addresses);
    askedRounds.keySet().retainAll(addresses);
    List<String> added = addresses.stream().filter(address -> !firstRounds.containsKey(address)).toList();
    added.forEach(address -> firstRounds.put(address, round));
    return added;
  }

  /**
   * The addresses to ask in this round: all that are in doubt, and so many of the others in turn. An address is in
   * doubt unless it has answered the latest question, with the id of a cluster.
   */
  List<String> due(int inTurn) {
    Predicate<String> isSettled = address -> stamps(address)
        && heard.get(address).round() >= askedRounds.getOrDefault(address, 0L);
    Set<String> skipped = firstRounds.keySet().stream().filter(isSettled)
        .sorted(Comparator.comparingLong(address -> heard.get(address).round())).skip(inTurn).collect(Collectors.toSet());
    List<String> due = firstRounds.keySet().stream().filter(address -> !skipped.contains(address)).toList();
    due.forEach(address -> askedRounds.put(address, round));
    return due;
  }

  void onOrigin(String address, Origin origin, boolean isStamped) {
    if (firstRounds.containsKey(address)) {
      heard.put(address, new Heard(origin, isStamped, round));
    }
  }

  /** The latest answer of each address that has ever answered. */
  SortedMap<String, Origin> origins() {
    SortedMap<String, Origin> origins = new TreeMap<>();
    heard.forEach((address, answer) -> origins.put(address, answer.origin()));
    return origins;
  }

  /** The address's answer within the last {@code rounds} rounds. */
  Optional<Origin> heardWithin(String address, int rounds) {
    return Optional.ofNullable(heard.get(address)).filter(answer -> round - answer.round() <= rounds).map(Heard::origin);
  }

  /** Whether the address's latest answer came with the id of a cluster. */
  boolean stamps(String address) {
    return heard.containsKey(address) && heard.get(address).isStamped();
  }

  /** Whether the address has answered, or has had {@code rounds} rounds to do so. */
  boolean hadItsTime(String address, int rounds) {
    return heard.containsKey(address) || round - firstRounds.getOrDefault(address, round) > rounds;
  }
}
