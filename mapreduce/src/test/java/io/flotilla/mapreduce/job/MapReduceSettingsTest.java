package io.flotilla.mapreduce.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.mapreduce.job.MapReduceSettings.OversizedRecords;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MapReduceSettingsTest {
  @Test
  void theDefaultsAreValid() {
    MapReduceSettings settings = TestSettings.with();
    assertThat(settings.minSplitBytes()).isEqualTo(16 << 20);
    assertThat(settings.oversizedRecords()).isEqualTo(OversizedRecords.FAIL);
    assertThat(settings.shuffleHost()).isEqualTo("127.0.0.1");
  }

  @ParameterizedTest(name = "{1} nodes on a machine with {0} processors: {2} slots each")
  @CsvSource({"2, 3, 1", "2, 1, 2", "8, 3, 3", "1, 5, 1"})
  void theProcessorsOfAMachineAreDividedAmongItsNodes(int processors, int nodes, int slots) {
    assertThat(TestSettings.with().capacity(processors, Long.MAX_VALUE, nodes, 1 << 29).slots()).isEqualTo(slots);
  }

  @ParameterizedTest(name = "{0}, with {1} MiB for {2} nodes with a heap of {3} MiB: {4} slots of {5} MiB")
  @CsvSource({
      "slots = auto,          512, 1,  512,  1,  512",
      "slots = auto,         2048, 1,  512,  1,  768",
      "slots = auto,         4096, 1, 1024,  2, 1024",
      "slots = auto,         8192, 3,  512,  1, 1024",
      "slots = auto,        65536, 3,  512, 20, 1024",
      "slots = 3,            4352, 1, 1024,  3,  768",
      "child.heap = 2 GiB,   8192, 1, 1024,  2, 2688",
      "task-memory = 512 MiB, 4096, 1, 1024, 4,  512",
      "task-memory = 3 GiB,  4096, 1, 1024,  1, 3072"})
  void tasksShareTheMemoryThatTheNodeDoesNotNeed(String line, long memoryMiB, int nodes, long heapMiB, int slots, long taskMiB) {
    assertThat(TestSettings.with(line).capacity(64, memoryMiB << 20, nodes, heapMiB << 20))
        .isEqualTo(new MapReduceSettings.Capacity(slots, taskMiB << 20));
  }

  @Test
  void aConfiguredNumberOfSlotsIsUsed() {
    assertThat(TestSettings.with("slots = 5").capacity(2, 1, 3, 1).slots()).isEqualTo(5);
  }

  @ParameterizedTest(name = "{0} is refused: {1}")
  @CsvSource(delimiter = '|', value = {
      "split-size.min = 65 MiB | split-size.min (68157440 bytes) must not be more than flotilla.mapreduce.split-size.max",
      "split-size.max = 0      | flotilla.mapreduce.split-size.max = 0: must be a size from 1 to 17179869184 bytes",
      "default-reducers = -1   | flotilla.mapreduce.default-reducers = -1: must be a whole number from 0 to 10000",
      "max-record-size = 40 MiB | max-record-size (41943040 bytes) must not be more than flotilla.mapreduce.sort-buffer",
      "oversized-records = drop | flotilla.mapreduce.oversized-records = drop: must be fail or skip",
      "merge-factor = 1        | flotilla.mapreduce.merge-factor = 1: must be a whole number from 2 to 1000",
      "sort-buffer = lots      | flotilla.mapreduce.sort-buffer = lots: must be a size from 2",
      "task-timeout = 0 s      | flotilla.mapreduce.task-timeout = 0 s: must be a duration from 100 to 86400000 ms",
      "task-memory = 500 MiB   | flotilla.mapreduce.task-memory (524288000 bytes) must be at least 536870912 bytes",
      "slots = many            | flotilla.mapreduce.slots = many",
      "max-attempts = 0        | max-attempts = 0: must be a whole number from 1 to 1000",
      "heartbeat-interval = 2 s | worker-timeout (5000 ms) must be at least 3 times",
      "backup.after = -1 s     | backup.after = -1 s: must be a duration from 0",
      "child.heap = 1 MiB      | flotilla.mapreduce.child.heap = 1 MiB: must be a size of 8388608 bytes or more"})
  void anInvalidValueIsRefused(String line, String message) {
    assertThatThrownBy(() -> TestSettings.with(line)).isInstanceOf(IllegalArgumentException.class).hasMessageContaining(message);
  }
}
