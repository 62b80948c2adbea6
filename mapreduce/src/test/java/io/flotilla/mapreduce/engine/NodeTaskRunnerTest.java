package io.flotilla.mapreduce.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.SessionStamp;
import io.flotilla.mapreduce.io.SlowStore;
import io.flotilla.mapreduce.io.WorkFolder;
import io.flotilla.mapreduce.job.AttemptId;
import io.flotilla.mapreduce.job.DiskFloor;
import io.flotilla.mapreduce.job.InputRange;
import io.flotilla.mapreduce.job.InputSplit;
import io.flotilla.mapreduce.job.JobOptions;
import io.flotilla.mapreduce.job.JobProbe;
import io.flotilla.mapreduce.job.JobRefusedException;
import io.flotilla.mapreduce.job.JobSpec;
import io.flotilla.mapreduce.job.MapReduceSettings;
import io.flotilla.mapreduce.job.RecordPosition;
import io.flotilla.mapreduce.job.TaskId;
import io.flotilla.mapreduce.job.TaskOutcome;
import io.flotilla.mapreduce.job.TaskWork;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.jar.JarOutputStream;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** If a job's code crashes or hangs, only its own JVM must be affected. The node must report the failure and continue. */
@Tag("slow")
@Tag("jobs")
class NodeTaskRunnerTest {
  private static final long PATIENCE_SECONDS = 120;
  /** Only for attempts that hang. The time also includes the loading of classes in a new JVM. */
  private static final String SHORT_TIMEOUT = "flotilla.mapreduce.task-timeout = 1 s";
  private static final String LONG_TIMEOUT = "flotilla.mapreduce.task-timeout = 1 h";

  private final AtomicLong attempts = new AtomicLong();
  private NodeTaskRunner runner;
  private Path jar;

  @TempDir
  private Path folder;

  @BeforeEach
  void start() throws IOException {
    jar = jar(folder.resolve("job.jar"));
    runner = runner(LONG_TIMEOUT);
  }

  @AfterEach
  void stop() {
    runner.close();
  }

  private NodeTaskRunner runner(String settings) {
    return runner(settings, new NoStore());
  }

  private NodeTaskRunner runner(String settings, KvClient store) {
    Config config = ConfigFactory.parseString(settings
        + ", flotilla.mapreduce { child.heap = 32 MiB, sort-buffer = 2 MiB, max-record-size = 1 MiB, task-memory = 256 MiB }")
        .withFallback(ConfigFactory.load());
    TaskEnvironment environment =
        new TaskEnvironment(MapReduceSettings.from(config), "n1", new WorkFolder(folder.resolve("work")), Optional.empty(), () -> DiskFloor.NONE);
    try {
      return new NodeTaskRunner(store, environment, folder.resolve("node"), environment.settings().fixedTaskMemoryBytes()::orElseThrow);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private static Path jar(Path file) throws IOException {
    String name = Trouble.class.getName().replace('.', '/') + ".class";
    try (OutputStream out = Files.newOutputStream(file); JarOutputStream entries = new JarOutputStream(out)) {
      entries.putNextEntry(new ZipEntry(name));
      Trouble.class.getResourceAsStream("/" + name).transferTo(entries);
      entries.closeEntry();
    }
    return file;
  }

  private JobSpec spec(String job, SortedMap<String, String> params) {
    return new JobSpec(job, List.of("/in"), folder.resolve("out").toString(), 1, params, Optional.of(jar.toString()));
  }

  private TaskWork map(String jobId, String... lines) {
    return map(jobId, spec(Trouble.class.getName(), Collections.emptySortedMap()), lines);
  }

  private TaskWork map(String jobId, JobSpec spec, String... lines) {
    long attempt = attempts.incrementAndGet();
    try {
      Path input = Files.write(folder.resolve("input-" + attempt), List.of(lines));
      InputSplit split = new InputSplit(List.of(new InputRange.FileRange(input.toString(), 0, Files.size(input))));
      return new TaskWork.MapWork(new AttemptId(new TaskId(jobId, TaskId.Phase.MAP, 0), attempt), spec, split, 1, List.of(), List.of());
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private TaskOutcome run(TaskWork work) {
    return await(runner.run(work, _ -> { }));
  }

  private static TaskOutcome await(CompletionStage<TaskOutcome> outcome) {
    return outcome.toCompletableFuture().orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS).join();
  }

  private static void awaitFile(Path file) {
    await(file + " exists", () -> Files.exists(file));
  }

  private static void await(String event, BooleanSupplier hasHappened) {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
    while (!hasHappened.getAsBoolean()) {
      assertThat(System.nanoTime()).as(event).isLessThan(deadline);
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
    }
  }

  private static String contentOf(Path file) {
    try {
      return Files.exists(file) ? Files.readString(file) : "";
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static long pid(TaskOutcome outcome) {
    assertThat(outcome).isInstanceOf(TaskOutcome.MapDone.class);
    return ((TaskOutcome.MapDone) outcome).counters().get("pid");
  }

  private static TaskOutcome.Failed failed(TaskOutcome outcome) {
    assertThat(outcome).isInstanceOf(TaskOutcome.Failed.class);
    return (TaskOutcome.Failed) outcome;
  }

  private static RecordPosition at(TaskWork work, long offsetBytes) {
    InputRange range = ((TaskWork.MapWork) work).split().ranges().getFirst();
    return new RecordPosition(((InputRange.FileRange) range).path(), offsetBytes);
  }

  @Test
  void laterAttemptsReuseAChildButOtherJobsDoNot() {
    long first = pid(run(map("job-1", "a")));
    assertThat(first).isNotEqualTo(ProcessHandle.current().pid());
    assertThat(pid(run(map("job-1", "a")))).isEqualTo(first);
    assertThat(pid(run(map("job-2", "a")))).isNotEqualTo(first);
  }

  /** This expression backtracks without reading the text. */
  @Test
  void anEndlessRegularExpressionEndsWithItsChild() {
    JobSpec grep = new JobSpec("grep", List.of("/in"), folder + "/out", 1, new TreeMap<>(Map.of("pattern", "(|)".repeat(100) + "(?!)")), Optional.empty());
    runner.close();
    runner = runner(SHORT_TIMEOUT);

    await("the timeout ends the match", () -> timedOut(map("job-1", grep, "a")).reason().contains("java.util.regex"));
  }

  @Test
  void childrenAndTheirFilesAreRemovedWhenTheirJobEnds() {
    ProcessHandle child = ProcessHandle.of(pid(run(map("job-1", "print")))).orElseThrow();
    runner.jobEnded("job-1");
    child.onExit().orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS).join();
    runner.close();
    assertThat(folder.resolve("node/running/job-1")).doesNotExist();
    // The output is copied in the background.
    Path log = folder.resolve("node/logs/job-1.log");
    await("the output of the child is in its log", () -> contentOf(log).equals("printed on standard output\nprinted on standard error\n"));
  }

  @Test
  void laterChildrenUseTheCopyOfTheJar() throws IOException {
    ProcessHandle first = ProcessHandle.of(pid(run(map("job-1", "a")))).orElseThrow();
    Files.writeString(jar, "this is no jar");
    failed(run(map("job-1", "exit")));
    assertThat(pid(run(map("job-1", "a")))).isNotEqualTo(first.pid());
  }

  @ParameterizedTest
  @CsvSource({
      "throw, thrown on purpose, true",
      "exit, System.exit(42), true",
      "exit200, exited because the code called System.exit(200), true",
      "kill, killed by signal 9, false",   // a killed JVM cannot report the record
      "eat, OutOfMemoryError, true",
      "disturb, not a message, false"})
  void misbehavingCodeFailsOnlyItsOwnAttempt(String line, String reason, boolean recordIsKnown) {
    TaskWork work = map("job-1", "a", line, "b");
    CompletionStage<TaskOutcome> trouble = runner.run(work, _ -> { });
    CompletionStage<TaskOutcome> other = runner.run(map("job-2", "a"), _ -> { });

    TaskOutcome.Failed failure = failed(await(trouble));
    assertThat(failure.reason()).contains(reason);
    if (recordIsKnown) {
      assertThat(failure.at()).contains(at(work, 2));
    }
    assertThat(failure.lasting()).isFalse();
    pid(await(other));
    pid(run(map("job-1", "a")));
  }

  private TaskWork script(String mapper) {
    JobOptions options = new JobOptions(Optional.of(mapper), Optional.empty(), Optional.empty(), List.of(), Optional.empty(),
        Optional.empty(), Optional.empty(), false);
    return map("job-1", new JobSpec(JobOptions.STORED_STREAM, List.of("/in"), folder + "/out", 1, options.addedTo(Map.of()),
        Optional.empty()), "a");
  }

  private static void assertExceedsItsMemory(TaskOutcome outcome) {
    assertThat(failed(outcome).reason()).containsPattern("used \\d+ MiB").contains("flotilla.mapreduce.task-memory", "256 MiB");
    assertThat(failed(outcome).at()).isEmpty();
  }

  @ParameterizedTest
  @EnabledOnOs(OS.LINUX)
  @ValueSource(strings = {
      "$hold 400",
      "for i in 1 2 3 4; do $hold 100 & done; wait",
      "(env -i PATH=\"$PATH\" setsid $hold 400 &); sleep 60",
      "ulimit -m 1000000; ($hold 400 &); sleep 60",
      "$hold 400 shared"})
  void allProcessesOfAScriptShareOneMemoryLimit(String mapper) throws IOException {
    Path pids = folder.resolve("pids");
    Path hold = Files.writeString(folder.resolve("hold.py"), """
        import mmap, os, sys, time
        with open('%s', 'a') as pids:
            print(os.getpid(), file=pids)
        held = mmap.mmap(-1, int(sys.argv[1]) << 20, mmap.MAP_SHARED if 'shared' in sys.argv else mmap.MAP_PRIVATE)
        for page in range(0, len(held), 4096):
            held[page] = 1
        time.sleep(60)
        """.formatted(pids));

    assertExceedsItsMemory(run(script("hold='python3 %s'; %s".formatted(hold, mapper))));
    for (String pid : Files.readAllLines(pids)) {
      await(pid + " has ended", () -> ProcessHandle.of(Long.parseLong(pid)).flatMap(process -> process.info().command()).isEmpty());
    }
  }

  @ParameterizedTest
  @EnabledOnOs(OS.LINUX)
  @ValueSource(strings = {"native", "spawn"})
  void theMemoryLimitAlsoHoldsForAJar(String line) {
    assertExceedsItsMemory(run(map("job-1", line)));
  }

  /** Address space, mapped files, and pages that forks share. The child of {@code posix_spawn} even uses its parent's pages. */
  @ParameterizedTest
  @EnabledOnOs(OS.LINUX)
  @ValueSource(strings = {
      "held = mmap.mmap(-1, 2 << 30, mmap.MAP_PRIVATE); time.sleep(0.5)",
      "f = open('f', 'w+'); f.truncate(400 << 20); held = mmap.mmap(f.fileno(), 0); held.find(b'x'); time.sleep(0.5)",
      "held = b'x' * (100 << 20); os.fork(); os.fork(); time.sleep(0.5)",
      "held = b'x' * (140 << 20); os.mkfifo('f'); os.system('(sleep 0.5; : > f) &');"
          + " os.posix_spawnp('true', ['true'], {}, file_actions=[(os.POSIX_SPAWN_OPEN, 0, 'f', os.O_RDONLY, 0)])"})
  void memoryThatAScriptDoesNotHoldIsNotCounted(String python) {
    assertThat(run(script("python3 -c \"import mmap, os, time; %s\"".formatted(python)))).isInstanceOf(TaskOutcome.MapDone.class);
  }

  /** By default, a JVM sizes its heap for the whole machine. */
  @Test
  void aScriptInJavaCollectsItsGarbageWithinTheLimit() throws IOException {
    Path source = Files.writeString(folder.resolve("Garbage.java"), """
        void main() {
          byte[][] latest = new byte[100][];
          for (int i = 0; i < 20_000; i++) {
            latest[i % 100] = new byte[100_000];
          }
        }""");
    assertThat(ToolProvider.findFirst("javac").orElseThrow().run(System.out, System.err, source.toString())).isZero();
    Path java = Path.of(System.getProperty("java.home"), "bin", "java");
    assertThat(run(script("'%s' -cp %s Garbage".formatted(java, folder)))).isInstanceOf(TaskOutcome.MapDone.class);
    assertThat(run(script("'%s' -Xms160m -version".formatted(java)))).as("with a larger heap of its own")
        .isInstanceOf(TaskOutcome.MapDone.class);
  }

  /** On a slow machine the timeout may also end an attempt that is still starting. The test then repeats that attempt. */
  @ParameterizedTest
  @ValueSource(strings = {"loop", "park"})
  void hangingCodeFailsOnlyItsOwnAttempt(String line) {
    runner.close();
    runner = runner(SHORT_TIMEOUT);

    await("the timeout ends the second record, and another job succeeds meanwhile", () -> {
      CompletionStage<TaskOutcome> other = runner.run(map("job-2", "a"), _ -> { });
      TaskWork work = map("job-1", "a", line, "b");
      boolean isAtTheRecord = timedOut(work).at().equals(Optional.of(at(work, 2)));
      return await(other) instanceof TaskOutcome.MapDone && isAtTheRecord;
    });
    await("the job continues", () -> run(map("job-1", "a")) instanceof TaskOutcome.MapDone);
  }

  private TaskOutcome.Failed timedOut(TaskWork work) {
    TaskOutcome.Failed failure = failed(run(work));
    assertThat(failure.reason()).contains("no record was finished for 1000 ms (flotilla.mapreduce.task-timeout); it was at");
    assertThat(failure.lasting()).isFalse();
    return failure;
  }

  @Test
  void printingReadingAndLeftoverThreadsAreHarmless() {
    pid(run(map("job-1", "print", "read", "thread", "a")));
    pid(run(map("job-1", "a")));
    TaskOutcome.Failed failure = failed(run(map("job-1", "throw")));
    assertThat(failure.reason()).contains(folder.resolve("node/logs/job-1.log").toString());
    // The output is copied in the background.
    Path log = folder.resolve("node/logs/job-1.log");
    await("the output of the child is in its log", () -> contentOf(log).equals("printed on standard output\nprinted on standard error\n"));
  }

  @Test
  void anEndlessAttemptCanBeCancelled() {
    TaskWork work = map("job-1", "a", "loop");
    CompletionStage<TaskOutcome> outcome = runner.run(work, _ -> { });
    runner.cancel(work.id());
    assertThat(await(outcome)).isEqualTo(new TaskOutcome.Cancelled());
    outcome = runner.run(map("job-1", "print", "loop"), _ -> { });
    awaitFile(folder.resolve("node/logs/job-1.log"));
    runner.jobEnded("job-1");
    assertThat(await(outcome)).isEqualTo(new TaskOutcome.Cancelled());
  }

  @Test
  void aCancelledAttemptHasNoOutcomeWhileTheStoreMayStillWrite() {
    runner.close();
    SlowStore store = new SlowStore();
    runner = runner(LONG_TIMEOUT, store);
    AttemptId id = map("job-1").id();
    InputSplit keys = new InputSplit(List.of(new InputRange.KeyRange("a", "b")));
    CompletionStage<TaskOutcome> outcome = runner.run(
        new TaskWork.MapWork(id, spec(Trouble.class.getName(), Collections.emptySortedMap()), keys, 1, List.of(), List.of()), _ -> { });
    store.asked().orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS).join();
    runner.cancel(id);
    await("the child is gone", () -> ProcessHandle.current().children().noneMatch(ProcessHandle::isAlive));
    assertThat(outcome.toCompletableFuture()).isNotDone();
    store.reply().complete(new KvReply.NotFound());
    assertThat(await(outcome)).isEqualTo(new TaskOutcome.Cancelled());
  }

  @ParameterizedTest
  @CsvSource({
      "com.example.Absent, , com.example.Absent is not in",
      "java.lang.String, , is not a job",
      "io.flotilla.mapreduce.engine.Trouble, refuse, refuse is not allowed",
      "io.flotilla.mapreduce.engine.Trouble, exit, System.exit(5)"})
  void anInvalidJobClassIsRefusedDuringPlanning(String job, String param, String reason) {
    JobSpec spec = spec(job, param == null ? Collections.emptySortedMap() : new TreeMap<>(Map.of(param, "")));
    assertThatThrownBy(() -> runner.traits(spec)).isInstanceOf(JobRefusedException.class).hasMessageContaining(reason);
  }

  @Test
  void theTraitsOfAJobAreReadInAChild() throws JobRefusedException {
    JobProbe probe = runner;
    assertThat(probe.traits(spec(Trouble.class.getName(), Collections.emptySortedMap()))).isEqualTo(new JobProbe.Traits(true, false));
  }

  @Test
  void aMissingJarIsReportedWithItsPath() throws IOException {
    Files.delete(jar);
    TaskOutcome.Failed failure = failed(run(map("job-1", "a")));
    assertThat(failure.reason()).contains(jar.toString());
    assertThat(failure.lasting()).isTrue();
  }

  private TaskWork wordCount(String jobId) {
    return map(jobId, new JobSpec("wordcount", List.of("/in"), folder + "/out", 1, new TreeMap<>(), Optional.empty()), "a");
  }

  private static List<ProcessHandle> children() {
    return ProcessHandle.current().children().filter(child -> child.info().command().orElse("").endsWith("java")).toList();
  }

  @Test
  void builtInJobsShareAChildUntilAnotherJobNeedsItsMemory() {
    assertThat(run(wordCount("job-1"))).isInstanceOf(TaskOutcome.MapDone.class);
    List<ProcessHandle> first = children();
    runner.jobEnded("job-1");
    await("the map output is gone", () -> !Files.exists(folder.resolve("work/job-1")));
    assertThat(run(wordCount("job-2"))).isInstanceOf(TaskOutcome.MapDone.class);
    assertThat(children()).hasSize(1).isEqualTo(first);

    pid(run(map("job-3", "a")));
    assertThat(first.getFirst().onExit()).succeedsWithin(Duration.ofSeconds(30)); // Its idle limit is later.
  }

  @Test
  void filesFromAnEarlierRunAreRemovedAtTheStart() throws IOException {
    runner.close();
    Files.writeString(Files.createDirectories(folder.resolve("work/job-7/m-00000-1")).resolve("output"), "x");
    runner = runner(LONG_TIMEOUT);
    assertThat(folder.resolve("work")).isEmptyDirectory();
  }

  @Test
  void anAttemptThatCannotEndStillGetsAnOutcome() {
    runner.close();
    SlowStore store = new SlowStore();
    runner = runner(LONG_TIMEOUT, store);
    TaskWork work = wordCount("job-1");
    InputSplit keys = new InputSplit(List.of(new InputRange.KeyRange("a", "b")));
    CompletionStage<TaskOutcome> outcome = runner.run(new TaskWork.MapWork(work.id(), work.spec(), keys, 1, List.of(), List.of()), _ -> { });
    store.asked().orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS).join();

    runner.look(System.nanoTime() + TimeUnit.HOURS.toNanos(2));
    assertThat(failed(await(outcome)).reason()).contains("does not end");
    store.reply().complete(new KvReply.NotFound());
  }

  @Test
  void aJarKeepsItsOwnVersionOfSlf4j() throws IOException {
    try (FileSystem entries = FileSystems.newFileSystem(jar)) {
      Path classes = Path.of("target/old-slf4j");
      try (Stream<Path> files = Files.walk(classes.resolve("org"))) {
        for (Path file : files.toList()) {
          Files.copy(file, entries.getPath(classes.relativize(file).toString()));
        }
      }
    }
    pid(run(map("job-1", "log")));
    await("the line is in the log", () -> contentOf(folder.resolve("node/logs/job-1.log")).contains("INFO job - logged by the job"));
  }

  /** The jobs in this test do not use the store. */
  private static final class NoStore implements KvClient {
    @Override
    public CompletionStage<KvReply> execute(KvRequest request) {
      throw new AssertionError(request.toString());
    }

    @Override
    public CompletionStage<KvReply> execute(KvRequest.Write write, SessionStamp stamp) {
      throw new AssertionError(write.toString());
    }

    @Override
    public void close() {
      throw new AssertionError("the runner must not close the store");
    }
  }
}
