package io.flotilla.simulation.serializability;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.simulation.serializability.ListTransaction.Append;
import io.flotilla.simulation.serializability.ListTransaction.Read;
import io.flotilla.simulation.serializability.ListTransaction.Status;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SerializabilityCheckerTest {
  @Test
  void writeSkewIsReportedWithItsCycle() {
    List<ListTransaction> history = List.of(
        new ListTransaction(List.of(new Read("a", List.of()), new Append("b", "1")), Status.COMMITTED, 1, 3),
        new ListTransaction(List.of(new Read("b", List.of()), new Append("a", "2")), Status.COMMITTED, 2, 4));

    assertThat(SerializabilityChecker.check(history, Map.of("a", List.of("2"), "b", List.of("1"))).orElseThrow()).contains("rw a", "rw b");
  }

  @Test
  void theCheckerAgreesWithASearchOfAllOrders() {
    Random random = new Random(1);
    int violations = 0;
    for (int round = 0; round < 20_000; round++) {
      Map<String, List<String>> lists = emptyLists();
      List<ListTransaction> history = IntStream.range(0, 2 + random.nextInt(4)).mapToObj(number -> execute(number, lists, random)).toList();

      Optional<String> violation = SerializabilityChecker.check(history, lists);

      assertThat(violation.isEmpty()).as("%s ends with %s: %s", history, lists, violation).isEqualTo(hasOrder(history, emptyLists(), lists));
      violations += violation.isPresent() ? 1 : 0;
    }
    assertThat(violations).isBetween(4_000, 16_000);
  }

  private static Map<String, List<String>> emptyLists() {
    return Map.of("a", new ArrayList<>(), "b", new ArrayList<>());
  }

  /** A store that sometimes loses, doubles or misplaces an element, reads an old list, or reports a wrong outcome. */
  private static ListTransaction execute(int number, Map<String, List<String>> lists, Random random) {
    List<ListTransaction.Step> steps = new ArrayList<>();
    for (int step = random.nextInt(3); step >= 0; step--) {
      String key = random.nextBoolean() ? "a" : "b";
      List<String> list = lists.get(key);
      int end = random.nextInt(5) == 0 ? random.nextInt(list.size() + 1) : list.size();
      if (random.nextBoolean()) {
        steps.add(new Read(key, List.copyOf(list.subList(0, end))));
      } else {
        steps.add(new Append(key, number + "." + step));
        list.addAll(end, Collections.nCopies(random.nextInt(20) == 0 ? random.nextInt(3) : 1, number + "." + step));
      }
    }
    long invoked = number + random.nextLong(4);
    return new ListTransaction(steps, random.nextInt(6) == 0 ? List.of(Status.values()).get(random.nextInt(3)) : Status.COMMITTED,
        invoked, invoked + random.nextInt(4));
  }

  private static boolean hasOrder(List<ListTransaction> left, Map<String, List<String>> lists, Map<String, List<String>> finalLists) {
    List<ListTransaction> committed = left.stream().filter(transaction -> transaction.status() == Status.COMMITTED).toList();
    return (committed.isEmpty() && lists.equals(finalLists)) || IntStream.range(0, left.size()).anyMatch(index -> {
      List<ListTransaction> rest = new ArrayList<>(left);
      ListTransaction next = rest.remove(index);
      Map<String, List<String>> after = emptyLists();
      lists.forEach((key, list) -> after.get(key).addAll(list));
      return next.status() != Status.ABORTED && committed.stream().noneMatch(other -> other.ended() < next.invoked())
          && next.steps().stream().allMatch(step -> switch (step) {
            case Append(var key, var element) -> after.get(key).add(element);
            case Read(var key, var seen) -> next.status() == Status.UNKNOWN || after.get(key).equals(seen);
          }) && hasOrder(rest, after, finalLists);
    });
  }
}
