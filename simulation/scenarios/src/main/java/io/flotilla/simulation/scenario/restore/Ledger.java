package io.flotilla.simulation.scenario.restore;

import static io.flotilla.simulation.law.LawBroken.require;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The only writer of one service. In turns, it adds a new name and deletes an old one, so no state occurs twice. The names
 * are scattered, so that pages of different moments make a state that never existed.
 */
final class Ledger {
  static final String LAW = "Restored state";

  private static final int WINDOW = 5;

  /** The numbers of the steps after which the service had a state during some time. */
  record Span(int first, int last) {}

  private final FullCluster home;
  private final Shelf shelf;
  /** A late copy of these writes may bring a deleted name back. */
  private final Set<Integer> repeatedPuts = new HashSet<>();
  private int doneSteps;

  Ledger(FullCluster home, Shelf shelf) {
    this.home = home;
    this.shelf = shelf;
  }

  void fill() {
    while (doneSteps < 2 * WINDOW) {
      step();
    }
  }

  void step() {
    int item = doneSteps / 2;
    if (doneSteps % 2 == 0) {
      Set<Integer> sent = new HashSet<>();
      home.untilDone(node -> {
        if (!sent.add(item)) {
          repeatedPuts.add(item);
        }
        return shelf.put().send(node, nameOf(item), textOf(item));
      });
    } else if (item >= WINDOW) {
      home.untilDone(node -> shelf.delete().send(node, nameOf(item - WINDOW)));
    }
    doneSteps++;
  }

  int doneSteps() {
    return doneSteps;
  }

  /** The next step may have had its effect. */
  Span since(int steps) {
    return new Span(steps, doneSteps + 1);
  }

  /** Reads all names from the restored cluster. They must be as they were during the backup. */
  void check(FullCluster restored, Shelf copy, Span backup) {
    List<Boolean> found = new ArrayList<>();
    for (int item = 0; item <= doneSteps / 2; item++) {
      String name = nameOf(item);
      Optional<String> text = restored.untilDone(node -> copy.get().send(node, name));
      require(text.orElse(textOf(item)).equals(textOf(item)), LAW, "in %s, %s is %s", shelf.part(), name, text);
      found.add(text.isPresent());
    }
    List<Integer> items = IntStream.range(0, found.size()).boxed().toList();
    List<Integer> moments = IntStream.rangeClosed(backup.first, backup.last).boxed().toList();
    boolean fits = shelf.isOfOneMoment()
        ? moments.stream().anyMatch(steps -> items.stream().allMatch(item -> fits(item, found.get(item), steps)))
        : items.stream().allMatch(item -> moments.stream().anyMatch(steps -> fits(item, found.get(item), steps)));
    require(fits, LAW, "%s has the items %s, which it never had in %s", shelf.part(), items.stream().filter(found::get).toList(), backup);
  }

  private boolean fits(int item, boolean isFound, int steps) {
    boolean isAdded = steps > 2 * item;
    boolean isDeleted = steps > 2 * (item + WINDOW) + 1;
    return isFound == (isAdded && !isDeleted) || (isDeleted && repeatedPuts.contains(item));
  }

  private static String nameOf(int item) {
    return "%d-%d".formatted(item * 7 % 10, item);
  }

  private static String textOf(int item) {
    return ("text of " + item + ".").repeat(1 + item * 5 % 12);
  }
}
