package io.flotilla.mapreduce.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.mapreduce.job.AttemptId;
import io.flotilla.mapreduce.job.InputRange;
import io.flotilla.mapreduce.job.InputSplit;
import io.flotilla.mapreduce.job.ObjectPlace;
import io.flotilla.mapreduce.job.ObjectVersion;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LocalityTest {
  private static final int TASKS = 24;

  @Test
  void eachTaskRunsWhereItsInputIs() {
    Office office = officeWith(3, List.of(splitOn(List.of("n3")), splitOn(List.of("n1", "n2")), splitOn(List.of("n1"))));
    assertThat(IntStream.range(0, 3).mapToObj(task -> office.running.get(office.latest("job-1/m-0000" + task))))
        .containsExactly("n3", "n2", "n1");
  }

  @Test
  void noSlotWaitsForLocalInput() {
    Office office = officeWith(3, Collections.nCopies(5, splitOn(List.of("n2"))));
    assertThat(office.running.values()).containsExactlyInAnyOrder("n1", "n2", "n3");
  }

  @Test
  void aFailedTaskLeavesItsNodeEvenIfItsInputIsThere() {
    Office office = officeWith(2, List.of(splitOn(List.of("n2"))));
    office.fail(office.latest("job-1/m-00000"));
    assertThat(office.running.values()).containsExactly("n1");
  }

  @Test
  void sixNodesReadOverNineTenthsLocally() {
    assertThat(IntStream.range(0, 50).mapToDouble(seed -> localShare(new Random(seed))).average().orElseThrow()).isGreaterThan(0.9);
  }

  /** Chains are random, and so is the order in which tasks end. */
  private static double localShare(Random random) {
    List<InputSplit> splits = Stream.generate(() -> splitOn(random.ints(1, 7).distinct().limit(3).mapToObj(n -> "n" + n).toList()))
        .limit(TASKS).toList();
    Office office = officeWith(6, splits);
    double local = 0;
    for (int done = 0; done < TASKS; done++) {
      AttemptId attempt = List.copyOf(office.running.keySet()).get(random.nextInt(office.running.size()));
      local += splits.get(attempt.task().number()).bytesByNode().containsKey(office.running.get(attempt)) ? 1 : 0;
      office.done(attempt);
    }
    return local / TASKS;
  }

  private static Office officeWith(int nodes, List<InputSplit> splits) {
    Office office = new Office(nodes, 1, 0, 1);
    office.submit("a", "s3://b/*", splits);
    return office;
  }

  private static InputSplit splitOn(List<String> nodes) {
    SortedMap<String, Long> bytes = new TreeMap<>();
    nodes.forEach(node -> bytes.put(node, 9L));
    return new InputSplit(List.of(new InputRange.ObjectRange(new ObjectVersion(new ObjectPlace("b", "k"), 1, 9), true, 0, 9, bytes)));
  }
}
