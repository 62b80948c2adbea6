package io.flotilla.mapreduce.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.mapreduce.api.ByteSink;
import io.flotilla.mapreduce.api.Codec;
import io.flotilla.mapreduce.api.Combiner;
import io.flotilla.mapreduce.api.Job;
import io.flotilla.mapreduce.api.KeyOrder;
import io.flotilla.mapreduce.api.Mapper;
import io.flotilla.mapreduce.api.Partitioner;
import io.flotilla.mapreduce.api.Reducer;
import io.flotilla.mapreduce.builtin.LineCount;
import io.flotilla.mapreduce.io.OutputFolder;
import io.flotilla.mapreduce.io.WorkFolder;
import io.flotilla.mapreduce.job.AttemptId;
import io.flotilla.mapreduce.job.Counters;
import io.flotilla.mapreduce.job.DiskFloor;
import io.flotilla.mapreduce.job.InputRange;
import io.flotilla.mapreduce.job.InputSplit;
import io.flotilla.mapreduce.job.JobSpec;
import io.flotilla.mapreduce.job.MapOutput;
import io.flotilla.mapreduce.job.RecordPosition;
import io.flotilla.mapreduce.job.TaskId;
import io.flotilla.mapreduce.job.TaskOutcome;
import io.flotilla.mapreduce.job.TaskProgress;
import io.flotilla.mapreduce.job.TaskWork;
import io.flotilla.mapreduce.job.TestSettings;
import io.flotilla.mapreduce.shuffle.SegmentServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the outcomes of single attempts, mainly of those that fail. */
class TaskExecutionTest {
  @TempDir
  private Path folder;
  private Path input;
  private WorkFolder work;
  private DiskFloor floor = DiskFloor.NONE;
  private TaskExecution execution;

  @BeforeEach
  void createInput() throws Exception {
    input = Files.writeString(folder.resolve("input"), "one\ntwo\nthree\ntwo\n");
    work = new WorkFolder(folder.resolve("work"));
    new OutputFolder(folder.resolve("out")).prepare("job");
  }

  @Test
  void anExceptionInAMapperIsReportedWithTheRecord() throws Exception {
    TaskOutcome.Failed failed = (TaskOutcome.Failed) map(throwingAt("three"), List.of());
    assertThat(failed.reason()).contains("IllegalStateException: simulated failure at three").contains("TaskExecutionTest");
    assertThat(failed.at()).contains(new RecordPosition(input.toString(), 8));
    assertThat(failed.lasting()).isFalse();
    assertThat(work.root().resolve("job")).isEmptyDirectory();
  }

  @Test
  void aBadRecordIsSkippedAndCounted() throws Exception {
    TaskOutcome.MapDone done = (TaskOutcome.MapDone) map(throwingAt("three"), List.of(new RecordPosition(input.toString(), 8)));
    assertThat(done.counters().get(Counters.SKIPPED_RECORDS)).isEqualTo(1);
    assertThat(done.counters().get(Counters.MAP_OUTPUT_RECORDS)).isEqualTo(3);
  }

  @Test
  void anExceptionInAReducerIsReportedWithTheKeyWhichCanThenBeSkipped() throws Exception {
    start(reducing((key, values, context) -> {
      if (key.equals("two")) {
        throw new IOException("no " + key);
      }
      context.emit(key, values.next());
    }));
    assertThat(run(mapWork(1, List.of()))).isInstanceOf(TaskOutcome.MapDone.class);
    TaskOutcome.Failed failed = (TaskOutcome.Failed) run(reduceWork(1, List.of()));
    assertThat(failed.reason()).contains("IOException: no two");
    assertThat(failed.at()).contains(new RecordPosition("two", 0));
    assertThat(run(reduceWork(2, List.of(new RecordPosition("two", 0))))).isInstanceOf(TaskOutcome.ReduceDone.class);
    assertThat(Files.readAllLines(part())).containsExactly("one\t1", "three\t1");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({"stack, StackOverflowError, false", "class, NoClassDefFoundError, true", "error, AssertionError, false"})
  void anErrorAlsoFailsOnlyTheAttempt(String kind, String reason, boolean lasting) throws Exception {
    TaskOutcome.Failed failed = (TaskOutcome.Failed) map(mapping((_, line, _) -> {
      switch (kind) {
        case "stack" -> deeper(0);
        case "class" -> throw new NoClassDefFoundError("com/example/Gone");
        default -> throw new AssertionError(line);
      }
    }), List.of());
    assertThat(failed.reason()).contains(reason);
    assertThat(failed.lasting()).isEqualTo(lasting);
  }

  @Test
  void binaryKeysWithTheSameTextAreNotSkippedTogether() throws Exception {
    start(new LineCount() {
      private int groups;

      @Override
      public Codec<String> keys() {
        return new Codec<>() {
          @Override
          public void encode(String line, ByteSink sink) {
            sink.writeText(line);
          }

          @Override
          public String decode(byte[] bytes, int from, int length) {
            return "\ufffd";
          }
        };
      }

      @Override
      public Reducer<String, Long, String, Long> reducer() {
        return (key, _, context) -> context.emit(key, 1L / groups++);
      }
    });
    run(mapWork(1, List.of()));
    TaskOutcome.Failed failed = (TaskOutcome.Failed) run(reduceWork(1, List.of()));
    run(reduceWork(2, failed.at().stream().toList()));
    assertThat(Files.readAllLines(part())).hasSize(2);
  }

  @Test
  void aPairThatCannotBeFormattedLeavesNoPartOfALine() throws Exception {
    start(reducing((key, _, context) -> {
      assertThatThrownBy(() -> context.emit("half", null)).isInstanceOf(NullPointerException.class);
      context.emit(key, 1L);
    }));
    run(mapWork(1, List.of()));
    run(reduceWork(1, List.of()));
    assertThat(Files.readAllLines(part())).containsExactly("one\t1", "three\t1", "two\t1");
  }

  @Test
  void noStepOfAJobTakesTheSpaceOfTheStore() throws Exception {
    map(new LineCount(), List.of());
    floor = new DiskFloor(List.of(new DiskFloor.Disk(folder.toString(), 0), new DiskFloor.Disk(folder.toString(), Long.MAX_VALUE)));
    try (SegmentServer server = SegmentServer.start(work, "127.0.0.1", 0, Optional.empty())) {
      MapOutput remote = new MapOutput(id(TaskId.Phase.MAP, 1), "there", "127.0.0.1", server.port(), MapOutput.secretOf("job", server.secret()));
      Map.of("output.tmp", mapWork(2, List.of()), "part-r-00000", reduceWork(1, List.of()),
          "fetched-0", new TaskWork.ReduceWork(id(TaskId.Phase.REDUCE, 2), spec(), List.of(remote), List.of())).forEach((file, task) -> {
            TaskOutcome.Failed failed = (TaskOutcome.Failed) run(task);
            assertThat(failed).isEqualTo(new TaskOutcome.Failed(failed.reason(), Optional.empty(), false));
            assertThat(failed.reason()).contains("no room", file);
          });
    }
  }

  @Test
  void aPartitionThatDoesNotExistFailsTheTask() throws Exception {
    start(new LineCount() {
      @Override
      public Optional<Partitioner<String>> partitioner() {
        return Optional.of((_, reducers) -> reducers);
      }
    });
    TaskOutcome.Failed failed = (TaskOutcome.Failed) run(mapWork(1, List.of()));
    assertThat(failed.reason()).contains("the partitioner returned 1: must be from 0 to 0");
  }

  @Test
  void aMissingInputFailsPermanently() throws Exception {
    Files.delete(input);
    TaskOutcome.Failed failed = (TaskOutcome.Failed) map(new LineCount(), List.of());
    assertThat(failed.reason()).contains(input.toString());
    assertThat(failed.lasting()).isTrue();
  }

  /** Simulates a broken disk: the file can be opened, but not read. */
  @Test
  void anUnreadableInputIsReportedWithItsPath() throws Exception {
    Files.delete(input);
    Files.createDirectory(input);
    TaskOutcome.Failed failed = (TaskOutcome.Failed) map(new LineCount(), List.of());
    assertThat(failed.reason()).contains(input + " cannot be read: ");
    assertThat(failed.lasting()).isFalse();
  }

  @Test
  void progressIsReportedWhileTheJobAdvances() throws Exception {
    CompletableFuture<TaskProgress> seen = new CompletableFuture<>();
    AttemptControl control = new AttemptControl(seen::complete);
    start(mapping((_, line, context) -> {
      context.emit(line, 1L);
      control.requestProgress();
      context.emit(line, 1L);
    }));
    TaskOutcome outcome = execution.run(mapWork(1, List.of()), control);
    TaskProgress progress = seen.get(60, TimeUnit.SECONDS);
    assertThat(progress.counters().get(Counters.MAP_OUTPUT_RECORDS)).isOne();
    assertThat(progress.fraction()).isBetween(0.0, 1.0);
    assertThat(progress.at()).contains(new RecordPosition(input.toString(), 0));
    assertThat(outcome).isInstanceOf(TaskOutcome.MapDone.class);
  }

  @Test
  void twoAttemptsOfOneReduceTaskCreateOnlyOneOutputFile() throws Exception {
    start(new LineCount());
    run(mapWork(1, List.of()));
    CompletableFuture<TaskOutcome> first = CompletableFuture.supplyAsync(() -> run(reduceWork(1, List.of())), Thread::startVirtualThread);
    CompletableFuture<TaskOutcome> second = CompletableFuture.supplyAsync(() -> run(reduceWork(2, List.of())), Thread::startVirtualThread);
    assertThat(List.of(first.get(60, TimeUnit.SECONDS), second.get(60, TimeUnit.SECONDS)))
        .allSatisfy(outcome -> assertThat(outcome).isInstanceOf(TaskOutcome.ReduceDone.class));
    assertThat(Files.readAllLines(part())).containsExactly("one\t1", "three\t1", "two\t2");
    assertThat(folder.resolve("out/_temporary/job")).isEmptyDirectory();
  }

  @Test
  void missingOrDamagedMapOutputIsReported() throws Exception {
    start(new LineCount());
    run(mapWork(1, List.of()));
    Path output = work.mapOutput(mapWork(1, List.of()).id());
    byte[] bytes = Files.readAllBytes(output);
    bytes[4] ^= 4;   // inside a key
    Files.write(output, bytes);
    TaskOutcome.MapOutputLost damaged = (TaskOutcome.MapOutputLost) run(reduceWork(1, List.of()));
    assertThat(damaged.lost()).containsExactly(mapWork(1, List.of()).id());
    assertThat(part()).doesNotExist();

    Files.delete(output);
    TaskOutcome.MapOutputLost gone = (TaskOutcome.MapOutputLost) run(reduceWork(2, List.of()));
    assertThat(gone.lost()).containsExactly(mapWork(1, List.of()).id());
    assertThat(gone.reason()).contains("job/m-00000-1");
  }

  @Test
  void theOrderPartitionerAndCombinerOfAJobAreUsed() throws Exception {
    start("sort-buffer = 1 KiB\n max-record-size = 100\n merge-factor = 2", new LineCount() {
      @Override
      public KeyOrder order() {
        return KeyOrder.BYTES_DESCENDING;
      }

      @Override
      public Optional<Combiner<String, Long>> combiner() {
        return Optional.of((_, values, out) -> {
          long sum = 0;
          while (values.hasNext()) {
            sum += values.next();
          }
          out.accept(sum);
        });
      }

      @Override
      public Optional<Partitioner<String>> partitioner() {
        return Optional.of((line, reducers) -> line.equals("two") ? reducers - 1 : 0);
      }
    });
    Files.writeString(input, "one\ntwo\nthree\nfour\n".repeat(500));
    TaskOutcome.MapDone mapped = (TaskOutcome.MapDone) run(mapWork(1, List.of()));
    assertThat(mapped.counters().get(Counters.SPILLS)).isGreaterThan(2);
    assertThat(mapped.counters().get(Counters.COMBINE_OUTPUT_RECORDS)).isLessThan(mapped.counters().get(Counters.COMBINE_INPUT_RECORDS));
    TaskOutcome.ReduceDone reduced = (TaskOutcome.ReduceDone) run(reduceWork(1, List.of()));
    assertThat(reduced.counters().get(Counters.REDUCE_INPUT_RECORDS)).isEqualTo(4);
    assertThat(Files.readAllLines(part())).containsExactly("two\t500", "three\t500", "one\t500", "four\t500");
  }

  private Path part() {
    return folder.resolve("out/part-r-00000");
  }

  private static LineCount throwingAt(String bad) {
    return mapping((_, line, context) -> {
      if (line.equals(bad)) {
        throw new IllegalStateException("simulated failure at " + line);
      }
      context.emit(line, 1L);
    });
  }

  private static LineCount mapping(Mapper<Long, String, String, Long> mapper) {
    return new LineCount() {
      @Override
      public Mapper<Long, String, String, Long> mapper() {
        return mapper;
      }
    };
  }

  private static LineCount reducing(Reducer<String, Long, String, Long> reducer) {
    return new LineCount() {
      @Override
      public Reducer<String, Long, String, Long> reducer() {
        return reducer;
      }
    };
  }

  /** Recurses until the stack overflows. */
  private static int deeper(int depth) {
    return depth < 0 ? 0 : deeper(depth + 1) + 1;
  }

  private TaskOutcome map(Job<?, ?, ?, ?, ?, ?> job, List<RecordPosition> badRecords) throws Exception {
    start(job);
    return run(mapWork(1, badRecords));
  }

  private void start(Job<?, ?, ?, ?, ?, ?> job) throws IOException {
    start("", job);
  }

  private void start(String settings, Job<?, ?, ?, ?, ?, ?> job) throws IOException {
    execution = new TaskExecution(environment(settings), _ -> job);
  }

  private TaskEnvironment environment(String... settings) {
    return new TaskEnvironment(TestSettings.with(settings), "here", work, Optional.empty(), () -> floor);
  }

  private TaskOutcome run(TaskWork task) {
    return execution.run(task, new AttemptControl(_ -> {}));
  }

  private TaskWork.MapWork mapWork(long attempt, List<RecordPosition> badRecords) throws IOException {
    long size = Files.exists(input) ? Files.size(input) : 1;
    InputSplit split = new InputSplit(List.of(new InputRange.FileRange(input.toString(), 0, size)));
    return new TaskWork.MapWork(id(TaskId.Phase.MAP, attempt), spec(), split, 1, List.of(), badRecords);
  }

  private TaskWork.ReduceWork reduceWork(long attempt, List<RecordPosition> badRecords) {
    MapOutput output = new MapOutput(id(TaskId.Phase.MAP, 1), "here", "127.0.0.1", 1, "");
    return new TaskWork.ReduceWork(id(TaskId.Phase.REDUCE, attempt), spec(), List.of(output), badRecords);
  }

  private JobSpec spec() {
    return new JobSpec("test", List.of(input.toString()), folder + "/out", 1, Collections.emptySortedMap(), Optional.empty());
  }

  private static AttemptId id(TaskId.Phase phase, long attempt) {
    return new AttemptId(new TaskId("job", phase, 0), attempt);
  }
}
