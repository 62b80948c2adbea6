package io.flotilla.simulation.serializability;

import io.flotilla.simulation.serializability.ListTransaction.Append;
import io.flotilla.simulation.serializability.ListTransaction.Read;
import io.flotilla.simulation.serializability.ListTransaction.Status;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Finds violations of strict serializability, with the method of Elle (Kingsbury and Alvaro, 2020). The final list of a key shows the order of its
 * writes, and each read shows its place in that order. So the checker can tell which transaction must precede which, and only needs to look for a cycle.
 */
public final class SerializabilityChecker {
  private final List<ListTransaction> history;
  private final Map<String, List<String>> finalLists;
  private final Map<Append, Integer> writers = new HashMap<>();
  private final Map<Append, Integer> places = new HashMap<>();
  private final List<String> problems = new ArrayList<>();
  /** Node i is transaction i, and node {@code history.size() + i} is the moment of its end. */
  private final Precedence graph;

  private SerializabilityChecker(List<ListTransaction> history, Map<String, List<String>> finalLists) {
    this.history = history;
    this.finalLists = new TreeMap<>(finalLists);
    graph = new Precedence(2 * history.size());
  }

  /**
   * Returns a description of a violation, or empty if there is none.
   *
   * @param finalLists what a client has read from each key after all transactions
   */
  public static Optional<String> check(List<ListTransaction> history, Map<String, List<String>> finalLists) {
    return new SerializabilityChecker(history, finalLists).findViolation();
  }

  private Optional<String> findViolation() {
    indexes().forEach(i -> history.get(i).appends().forEach(append -> writers.put(append, i)));
    finalLists.forEach(this::notePlaces);
    history.forEach(this::checkAtomic);
    if (problems.isEmpty()) {
      indexes().forEach(this::addSteps);
      addRealTime();
    }
    return problems.stream().findFirst().or(() -> graph.findCycle(history.size()).map(this::describe));
  }

  private void notePlaces(String key, List<String> elements) {
    for (int place = 0; place < elements.size(); place++) {
      Append append = new Append(key, elements.get(place));
      require(places.put(append, place) == null, "%s was applied twice", append);
      require(writers.containsKey(append), "no transaction has sent %s", append);
    }
  }

  private void checkAtomic(ListTransaction transaction) {
    long applied = transaction.appends().stream().filter(places::containsKey).count();
    boolean isWhole = applied == transaction.appends().size() && transaction.status() != Status.ABORTED;
    require(isWhole || (applied == 0 && transaction.status() != Status.COMMITTED), "%d of the appends of %s were applied", applied, transaction);
  }

  private void addSteps(int transaction) {
    Map<String, Integer> lengths = new HashMap<>();
    for (ListTransaction.Step step : history.get(transaction).steps()) {
      if (step instanceof Append append && places.containsKey(append)) {
        checkLength(transaction, lengths.put(append.key(), places.get(append) + 1), places.get(append));
        writerOf(append.key(), places.get(append) - 1).ifPresent(writer -> graph.add(writer, transaction, "ww " + append.key()));
      } else if (step instanceof Read(var key, var seen) && history.get(transaction).status() == Status.COMMITTED) {
        List<String> all = finalLists.getOrDefault(key, List.of());
        require(seen.size() <= all.size() && seen.equals(all.subList(0, seen.size())), "%s is not a prefix of the final list %s", step, all);
        checkLength(transaction, lengths.put(key, seen.size()), seen.size());
        writerOf(key, seen.size() - 1).ifPresent(writer -> graph.add(writer, transaction, "wr " + key));
        writerOf(key, seen.size()).ifPresent(writer -> graph.add(transaction, writer, "rw " + key));
      }
    }
  }

  /** Each step must find a list as the transaction's previous step has left it. {@code left} is null at the first step. */
  private void checkLength(int transaction, Integer left, int found) {
    require(left == null || left == found, "a list has changed between two steps of %s", history.get(transaction));
  }

  private Optional<Integer> writerOf(String key, int place) {
    List<String> all = finalLists.getOrDefault(key, List.of());
    return place < 0 || place >= all.size() ? Optional.empty() : Optional.of(writers.get(new Append(key, all.get(place))));
  }

  /** The ends form a chain. Edges between all pairs of transactions would grow with the square of their number. */
  private void addRealTime() {
    NavigableMap<Long, Integer> ends = new TreeMap<>();
    indexes().filter(i -> history.get(i).status() == Status.COMMITTED)
        .forEach(i -> graph.add(i, ends.computeIfAbsent(history.get(i).ended(), _ -> history.size() + i), "real time"));
    ends.forEach((moment, end) -> Optional.ofNullable(ends.higherEntry(moment)).ifPresent(next -> graph.add(end, next.getValue(), "")));
    indexes().forEach(i -> Optional.ofNullable(ends.lowerEntry(history.get(i).invoked())).ifPresent(last -> graph.add(last.getValue(), i, "")));
  }

  private String describe(List<Precedence.Edge> cycle) {
    return cycle.stream().filter(edge -> edge.from() < history.size()).map(edge -> "%s%n  must precede (%s)%n".formatted(history.get(edge.from()), edge.kind()))
        .collect(Collectors.joining("", "a cycle:\n", "the first one"));
  }

  private IntStream indexes() {
    return IntStream.range(0, history.size());
  }

  private void require(boolean holds, String problem, Object... values) {
    if (!holds && problems.isEmpty()) {
      problems.add(problem.formatted(values));
    }
  }
}
