package io.flotilla.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.batch.JobJar;
import io.flotilla.scenarios.batch.JobRun;
import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.scenarios.jobs.Unruly;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A badly behaved job gives the result of a sequential program, or fails with its cause. A small job beside it succeeds. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
@Tag("jobs")
class UnrulyJobsTest {
  private static final int SORT_BUFFER_BYTES = 8 << 20;

  private Path folder;
  private Path jar;
  private LocalCluster cluster;
  private int paths;

  /** With two nodes, reports, tasks and replies must fit into the messages between them. */
  @BeforeAll
  void start(@TempDir Path temporary) throws IOException {
    folder = temporary;
    jar = JobJar.write(folder.resolve("jobs.jar"));
    cluster = LocalCluster.start(folder.resolve("cluster"), 2, "flotilla.mapreduce.slots=1", "flotilla.mapreduce.worker-timeout=60 s",
        "flotilla.mapreduce.task-timeout=5 s", "flotilla.mapreduce.backup.after=1 h", "flotilla.mapreduce.max-record-size=1 MiB",
        "flotilla.mapreduce.sort-buffer=" + SORT_BUFFER_BYTES, "flotilla.mapreduce.split-size.min=1",
        "flotilla.mapreduce.split-size.max=32 KiB");
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"reduce-millis", "combine-millis"})
  void aLargeKeyMayTakeLongerThanTheTimeout(String slow) throws IOException {
    JobRun run = submit(Map.of(slow, 10, "combines", 1), 1, "large\n".repeat(800) + "small\n");
    run.awaitSuccess();
    assertThat(run.output()).containsExactly("large\t800", "small\t1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"bad\nbad\n", "poison\npoison\npoison\na\nb\n"})
  void mostOfTheInputIsNeverSkipped(String text) throws IOException {
    submit(Map.of(), 1, text).awaitFailure("more than half", "on purpose");
  }

  @Test
  void aSkippedKeyCountsWithAllItsValues() throws Exception {
    Cli.Result result = Cli.run(folder, "mr", "run", Unruly.class.getName(), "--jar", jar.toString(), "--reducers", "1",
        "--input", write("poison\npoison\na\nb\nc\n"), "--output", newPath().toString(), "--endpoint", cluster.url("n1").toString(),
        "--data", "cluster", "--bad-record-attempts", "2");
    assertThat(result.status()).as(result.toString()).isZero();
    assertThat(result.out()).contains("2 bad records");
    assertThat(result.err()).contains("warning", "2 bad records");
  }

  @Test
  void aFailedCombinerIsNotBlamedOnTheRecordThatFilledTheBuffer() throws IOException {
    JobRun run = submit(Map.of("combines", 1, "value-bytes", 3 << 20), 1, "uncombinable\na\nb\n");
    assertThat(run.awaitFailure("on purpose").path("skipped")).isEmpty();
  }

  @Test
  void codeCannotHideAFailedWrite() throws IOException {
    submit(Map.of("swallows", 1, "value-bytes", SORT_BUFFER_BYTES), 1, "a\n").awaitFailure("sort-buffer");
  }

  @Test
  void wildcardsSkipTheLeftoversOfCommitters() throws IOException {
    Path input = newPath();
    Files.createDirectories(input.resolve("_temporary/0/x"));
    for (String name : List.of("part-00000", "_temporary/0/x/part-00000", "_part-of-mine")) {
      Files.writeString(input.resolve(name), "word\n");
    }
    JobRun run = JobRun.submit(cluster, JobRun.job("wordcount", newPath(), 1, input + "/**/*part-*"));
    JsonNode job = run.awaitSuccess();
    assertThat(run.output()).containsExactly("word\t2");
    assertThat(job.path("counters").path("ignored.files").asLong()).isOne();
  }

  @Test
  void tooManyCountersFailOnlyTheirJob() throws IOException {
    JobRun run = submit(Map.of("counters", 12_000), 1, "a\n");
    assertOthersAreServed();
    run.awaitFailure("counters", "65536");
  }

  static IntStream seeds() {
    return IntStream.rangeClosed(1, Integer.getInteger("unruly.seeds", 12));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aRandomJobIsRightOrFailsWithItsCause(int seed) throws IOException {
    RandomGenerator random = new SplittableRandom(seed);
    Map<String, Integer> params = Map.of("key-bytes", oneOf(random, 0, 5_000, 2_200_000), "sorts", oneOf(random, 0, 0, 1),
        "value-bytes", oneOf(random, 0, 0, 100_000, 3_000_000, SORT_BUFFER_BYTES), "swallows", oneOf(random, 0, 1),
        "counters", oneOf(random, 0, 0, 3, 250, 250, 12_000), "counters-by-file", oneOf(random, 0, 1),
        "message-bytes", oneOf(random, 0, 3_000_000), "combines", oneOf(random, 0, 1), "reduce-millis", oneOf(random, 0, 20));
    List<String> files = new ArrayList<>(random.ints(oneOf(random, 1, 4, 40), 0, 9).mapToObj(word -> "w" + word).toList());
    List<String> troubles = Stream.of("bad", "poison").filter(_ -> random.nextBoolean()).toList();
    List<String> expected = files.stream().distinct().sorted().map(word -> word + "\t" + Collections.frequency(files, word)).toList();
    files.addAll(troubles);

    Set<String> causes = causesOfFailure(params, files);
    ObjectNode job = job(params, oneOf(random, 1, 7, 150), files.toArray(String[]::new));
    if (params.get("sorts") > 0 && job.path("reducers").asInt() > 1 && troubles.contains("bad")) {
      assertThat(JobRun.whyNotRun(cluster, job)).contains("cannot be sampled", "on purpose");
      return;
    }
    JobRun run = JobRun.submit(cluster, job);
    assertOthersAreServed();
    if (causes.isEmpty()) {
      assertThat(run.awaitSuccess().path("counters").path("skipped.records").asInt()).isEqualTo(troubles.size());
      assertThat(run.output()).as(params.toString()).isEqualTo(expected);
    } else {
      assertThat(run.awaitFailure("").path("failure").asString()).as(params.toString()).containsAnyOf(causes.toArray(String[]::new));
    }
  }

  private static Set<String> causesOfFailure(Map<String, Integer> params, List<String> files) {
    long scopes = params.get("counters-by-file") == 0 ? 1 : files.stream().filter(text -> !text.equals("bad")).count();
    Set<String> causes = new TreeSet<>();
    if (scopes * params.get("counters") * 200 > 65_536) {
      causes.add("counters");
    }
    if (params.get("value-bytes") >= SORT_BUFFER_BYTES) {
      causes.add("sort-buffer");
    }
    return causes;
  }

  private static int oneOf(RandomGenerator random, int... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private void assertOthersAreServed() throws IOException {
    JobRun small = JobRun.submit(cluster, JobRun.job("wordcount", newPath(), 1, write("to be to\n")));
    small.awaitSuccess();
    assertThat(small.output()).containsExactly("be\t1", "to\t2");
    for (String node : cluster.aliveIds()) {
      Await.until(node + " lists the jobs", () -> cluster.get(node, "/v1/mapreduce/jobs").statusCode() == 200);
    }
  }

  private JobRun submit(Map<String, Integer> params, int reducers, String text) throws IOException {
    return JobRun.submit(cluster, job(params, reducers, text));
  }

  private ObjectNode job(Map<String, Integer> params, int reducers, String... files) throws IOException {
    Map<String, String> texts = new TreeMap<>();
    params.forEach((name, number) -> texts.put(name, number.toString()));
    return JobRun.job(Unruly.class, jar, newPath(), reducers, texts, write(files)).put("badRecordAttempts", 2);
  }

  /** Returns the glob of the new files. */
  private String write(String... files) throws IOException {
    Path input = Files.createDirectory(newPath());
    for (int file = 0; file < files.length; file++) {
      Files.writeString(input.resolve("f" + file), files[file]);
    }
    return input + "/*";
  }

  private Path newPath() {
    return folder.resolve("path-" + paths++);
  }
}
