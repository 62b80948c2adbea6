package io.flotilla.simulation.linearizability;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Searches for an order of one key's operations that respects real time and the specification. The answered operations form a linked list of
 * invocations and returns, ordered by time. Any operation that was invoked before the first remaining return may be next. An operation that fits
 * is removed from the list, and put back when the search backtracks.
 *
 * <p>An operation with an unknown outcome may be next at any time after its invocation, or never. So the search is over when all answered
 * operations have a place. Unknown operations make the search grow exponentially. So they are tried last, and only where they can help:
 * <ul>
 * <li>a write, if an answered operation that may be next needs a higher version than the key has. (Of all unknown operations between two
 *     answered ones, only those after the last delete matter, and the versions rise from there to the version that is needed.)
 * <li>a delete, if the key is present.
 * <li>of several operations with the same effect, the one that was invoked first: it can take any place that a later one can take.
 * </ul>
 * The search remembers which operations were used and which register they led to. It does not continue if it reaches the same state in
 * another order, or with more unknown operations used.
 *
 * <p>A history may still have too many possible orders. If a search has compared so many that it is unlikely to end, it ends without a result.
 */
final class Search {
  private static final long MOST_COMPARISONS = 20_000_000;

  sealed interface Result {
    record OrderFound() implements Result {}

    /** {@code time} is that of the first answer that has no place in any order. */
    record NoOrder(long time) implements Result {}

    record TooManyOrders() implements Result {}
  }

  /** An event of the list. An invocation refers to its return. An operation with an unknown outcome has no return and is in no list. */
  private static final class Node {
    private final int id;
    private final Operation operation;
    private final Node matchingReturn;
    private Node previous;
    private Node next;

    private Node(int id, Operation operation, Node matchingReturn) {
      this.id = id;
      this.operation = operation;
      this.matchingReturn = matchingReturn;
    }

    private boolean isUnknown() {
      return operation.outcome() instanceof Outcome.Unknown;
    }

    private boolean isReturn() {
      return matchingReturn == null;
    }

    private void unlink() {
      previous.next = next;
      if (next != null) {
        next.previous = previous;
      }
    }

    private void relink() {
      previous.next = this;
      if (next != null) {
        next.previous = this;
      }
    }
  }

  private record Event(long time, boolean isReturn, Node node) {}

  /** A point on the current path: the operation that led to it, the resulting register, and the operations that may be next. */
  private static final class Place {
    private final Node reachedBy;
    private final Register register;
    private final List<Node> candidates;
    private int tried;

    private Place(Node reachedBy, Register register, List<Node> candidates) {
      this.reachedBy = reachedBy;
      this.register = register;
      this.candidates = candidates;
    }
  }

  /**
   * The answered operations that were used, and the resulting register. {@code firstGap} stands for all operations before the first unused one.
   */
  private record Visited(int firstGap, BitSet beyond, Register register) {}

  /**
   * The latest time that any order reaches. All answers before {@code time} can be explained, but not the one at {@code time}.
   *
   * @param time when the operation without a place returned
   * @param order the operations that fitted, in order
   * @param register the register after them
   * @param stuck the operations that had to be next but did not fit
   */
  record DeadEnd(long time, List<Operation> order, Register register, List<Operation> stuck) {}

  private final Node head = new Node(-1, null, null);
  private final List<Node> unknown = new ArrayList<>();
  private final BitSet answeredTaken = new BitSet();
  private final BitSet unknownTaken = new BitSet();
  private final Deque<Place> path = new ArrayDeque<>();
  private final Map<Visited, List<BitSet>> visited = new HashMap<>();
  private final Sightings sightings;
  private int answeredLeft;
  private long comparisons;
  private long furthestTime = Long.MIN_VALUE;

  Search(List<Operation> operations) {
    sightings = new Sightings(operations);
    List<Event> events = new ArrayList<>();
    for (Operation operation : operations.stream().sorted(Comparator.comparingLong(Operation::invoked)).toList()) {
      if (operation.outcome() instanceof Outcome.Unknown) {
        unknown.add(new Node(unknown.size(), operation, null));
      } else {
        Node end = new Node(answeredLeft, operation, null);
        events.add(new Event(operation.invoked(), false, new Node(answeredLeft, operation, end)));
        events.add(new Event(operation.returned(), true, end));
        answeredLeft++;
      }
    }
    // At equal times, the invocation comes first. Then the two operations count as concurrent, which avoids false alarms.
    events.sort(Comparator.comparingLong(Event::time).thenComparing(Event::isReturn));
    Node last = head;
    for (Event event : events) {
      last.next = event.node();
      event.node().previous = last;
      last = event.node();
    }
    path.push(new Place(null, Register.ABSENT, candidates(Register.ABSENT)));
  }

  Result run() {
    while (answeredLeft > 0 && comparisons < MOST_COMPARISONS) {
      Place place = path.element();
      if (place.tried < place.candidates.size()) {
        maybeTake(place.candidates.get(place.tried++), place.register);
      } else {
        furthestTime = Math.max(furthestTime, firstReturn());
        path.pop();
        if (path.isEmpty()) {
          return new Result.NoOrder(furthestTime);
        }
        giveBack(place.reachedBy);
      }
    }
    return answeredLeft == 0 ? new Result.OrderFound() : new Result.TooManyOrders();
  }

  /** Explains the failure at {@code time}, which {@link #run} of another search returned for the same operations. */
  DeadEnd deadEndAt(long time) {
    Place place = path.element();
    while (place.tried < place.candidates.size() || firstReturn() < time) {
      if (place.tried < place.candidates.size()) {
        maybeTake(place.candidates.get(place.tried++), place.register);
      } else {
        path.pop();
        giveBack(place.reachedBy);
      }
      place = path.element();
    }
    List<Operation> order = new ArrayList<>();
    path.descendingIterator().forEachRemaining(step -> {
      if (step.reachedBy != null) {
        order.add(step.reachedBy.operation);
      }
    });
    return new DeadEnd(time, order, place.register,
        place.candidates.stream().filter(node -> !node.isUnknown()).map(node -> node.operation).toList());
  }

  /** The operations that may be next and can help. Answered operations come first. */
  private List<Node> candidates(Register register) {
    List<Node> candidates = new ArrayList<>();
    long highestNeeded = 0;
    Node node = head.next;
    for (; node != null && !node.isReturn(); node = node.next) {
      candidates.add(node);
      highestNeeded = Math.max(highestNeeded, versionNeeded(node.operation));
    }
    long firstReturn = node == null ? Long.MAX_VALUE : node.operation.returned();
    Set<Object> effects = new HashSet<>();
    for (Node lost : unknown) {
      if (lost.operation.invoked() > firstReturn) {
        break;
      }
      boolean helps = switch (lost.operation.call()) {
        case Call.Put _, Call.Append _ -> register.version() < highestNeeded;
        case Call.Cas cas -> register.version() < highestNeeded && cas.version() == register.version();
        case Call.Delete _ -> register.version() > 0;
        case Call.Get _ -> false;
      };
      if (helps && !unknownTaken.get(lost.id) && effects.add(sightings.effectOf(lost.operation.call()))) {
        candidates.add(lost);
      }
    }
    return candidates;
  }

  /** The version that the key must have for this answer. For a delete, the lowest one. */
  private static long versionNeeded(Operation answered) {
    return switch (answered.outcome()) {
      case Outcome.Written(long version) -> version - 1;
      case Outcome.Found(_, long version) -> version;
      case Outcome.VersionDiffers(long version) -> version;
      case Outcome.Deleted(boolean existed) -> existed ? 1 : 0;
      case Outcome.Absent _, Outcome.NotApplied _, Outcome.Unknown _ -> 0;
    };
  }

  private void maybeTake(Node node, Register register) {
    Operation operation = node.operation;
    Optional<Register> led = sightings.after(register, operation.call());
    if (led.isEmpty() || !register.allows(operation.call(), operation.outcome())) {
      return;
    }
    Register after = led.get();
    takenOf(node).set(node.id);
    if (!isNew(after)) {
      takenOf(node).clear(node.id);
      return;
    }
    if (!node.isUnknown()) {
      node.unlink();
      node.matchingReturn.unlink();
      answeredLeft--;
    }
    path.push(new Place(node, after, candidates(after)));
  }

  private void giveBack(Node node) {
    takenOf(node).clear(node.id);
    if (!node.isUnknown()) {
      node.matchingReturn.relink();
      node.relink();
      answeredLeft++;
    }
  }

  private BitSet takenOf(Node node) {
    return node.isUnknown() ? unknownTaken : answeredTaken;
  }

  /** Whether the search has not yet reached this state with the same or fewer unknown operations. Remembers the state if so. */
  private boolean isNew(Register after) {
    int firstGap = answeredTaken.nextClearBit(0);
    BitSet beyond = answeredTaken.get(firstGap, Math.max(firstGap, answeredTaken.length()));
    List<BitSet> before = visited.computeIfAbsent(new Visited(firstGap, beyond, after), _ -> new ArrayList<>(1));
    comparisons++;
    for (BitSet used : before) {
      comparisons++;
      BitSet onlyThere = (BitSet) used.clone();
      onlyThere.andNot(unknownTaken);
      if (onlyThere.isEmpty()) {
        return false;
      }
    }
    before.add((BitSet) unknownTaken.clone());
    return true;
  }

  private long firstReturn() {
    Node node = head.next;
    while (!node.isReturn()) {
      node = node.next;
    }
    return node.operation.returned();
  }
}
