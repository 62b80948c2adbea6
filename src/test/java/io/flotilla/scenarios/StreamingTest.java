package io.flotilla.scenarios;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.batch.JobRun;
import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.LocalCluster;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

/** Jobs whose code is a command. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
@Tag("jobs")
class StreamingTest {
  private static final Path EXAMPLES = Path.of("examples/streaming").toAbsolutePath();

  private Path folder;
  private LocalCluster cluster;
  private Path input;
  private Path output;

  @BeforeAll
  void start(@TempDir Path temporary) {
    folder = temporary;
    cluster = LocalCluster.start(folder.resolve("cluster"), 1, "flotilla.mapreduce.slots=1", "flotilla.mapreduce.worker-timeout=60 s",
        "flotilla.mapreduce.max-record-size=64 KiB", "flotilla.mapreduce.sort-buffer=1 MiB", "flotilla.mapreduce.max-attempts=2");
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  @BeforeEach
  void begin() throws IOException {
    input = Files.createTempDirectory(folder, "in");
    output = Path.of(input + "-out");
  }

  private ObjectNode job(String text, String mapper, int reducers) throws IOException {
    Files.writeString(input.resolve("text"), text, ISO_8859_1);
    return JobRun.job("stream", output, reducers, input + "/*").put("mapper", mapper);
  }

  private List<String> outputOf(ObjectNode job) {
    JobRun.submit(cluster, job).awaitSuccess();
    return JobRun.output(output);
  }

  private String runExample(String options) throws IOException, InterruptedException {
    Cli.Result result = Cli.script(folder, "E='%s'; ./flotilla mr stream --data %s --output %s --file \"$E/total.py\" --reducer 'python3 total.py' %s"
        .formatted(EXAMPLES, cluster.folder(), output, options));
    assertThat(result.status()).as(result.toString()).isZero();
    return result.out();
  }

  @Test
  void theWordCountOfTheExamples() throws Exception {
    Path text = Files.writeString(input.resolve("text"), "to be or not to be\n".repeat(10_000));
    assertThat(runExample("--file \"$E/words.py\" --mapper 'python3 words.py' --combiner 'python3 total.py' --reducers 2 --input " + text))
        .contains("60,000 records out, combined to ");
    assertThat(JobRun.output(output)).containsExactly("be\t20000", "not\t10000", "or\t10000", "to\t20000");
  }

  @Test
  void theJoinOfTheExamples() throws Exception {
    assertThat(runExample("--file \"$E/join.py\" --file \"$E/products.csv\" --mapper 'python3 join.py' --input \"$E/sales.csv\""))
        .contains("join:unknown products 1");
    assertThat(JobRun.output(output)).containsExactly("bread\t360", "cheese\t420", "fruit\t270");
  }

  @Test
  void oddLinesGiveTheBytesOfHadoop() throws IOException {
    JobRun.submit(cluster, job("b\t2\t3\nplain\n\tonly value\r\ncaf\u00e9\tx\rlast", "cat", 1).put("reducer", "cat")).awaitSuccess();
    assertThat(Files.readString(output.resolve("part-r-00000"), ISO_8859_1)).isEqualTo("\tonly value\nb\t2\t3\ncaf\u00e9\tx\nlast\t\nplain\t\n");
  }

  @Test
  void aMapOnlyJobKeepsTheOrder() throws IOException {
    JobRun.submit(cluster, job("b\t1\n\na\t2\n", "cat", 0)).awaitSuccess();
    assertThat(Files.readString(output.resolve("part-m-00000"))).isEqualTo("b\t1\n\t\na\t2\n");
  }

  @Test
  void aScriptLearnsItsFileAndItsParametersButNotTheVariablesOfTheNode() throws IOException {
    Path odd = Files.writeString(input.resolve("$(echo x); 'y'"), "a");
    ObjectNode job = job("a", "env | grep -e ^mapreduce_map -e ^mapreduce_task_part -e ^MINE -e ^FLOTILLA; nice", 0);
    job.putObject("params").put("MINE", "`id`");
    assertThat(outputOf(job)).map(String::strip).map(line -> line.replaceAll("^1\\d$", "low priority")).containsOnly("MINE=`id`", "low priority",
        "mapreduce_task_partition=0", "mapreduce_map_input_file=" + odd, "mapreduce_map_input_file=" + input.resolve("text"));
  }

  @Test
  void eachTaskGetsItsOwnCopyOfASideFile() throws IOException {
    ObjectNode job = job("a", "once.sh", 1).put("reducer", "once.sh");
    job.putArray("files").add(Files.writeString(folder.resolve("once.sh"), "#!/bin/sh\nls; mv once.sh used\n").toString());
    assertThat(outputOf(job)).containsExactly("once.sh\t");
  }

  /** The system has a program {@code sum}, and bash has the builtin {@code test} and the keyword {@code time}. */
  @ParameterizedTest
  @CsvSource({"sum, sum", "sum, cat | sum", "sum, cd / && exec sum", "test, test", "time, time -p"})
  void aSideFileRunsInsteadOfAProgramWithItsName(String name, String mapper) throws IOException {
    ObjectNode job = job("a", mapper, 0);
    job.putArray("files").add(Files.writeString(folder.resolve(name), "#!/bin/sh\nsed s/a/shipped/\n").toString());
    assertThat(outputOf(job)).containsExactly("shipped\t");
  }

  @Test
  void aSideFileCanCallTheProgramWithItsName() throws IOException {
    ObjectNode job = job("a", "wc", 0);
    String script = "#!/bin/sh\n[ -z \"$NESTED\" ] && NESTED=1 wc -l\n";
    job.putArray("files").add(Files.writeString(folder.resolve("wc"), script).toString());
    assertThat(outputOf(job)).map(String::strip).containsExactly("1");
  }

  @Test
  void sideFilesAreLimited() throws IOException {
    ObjectNode job = job("a", "cat", 0);
    job.putArray("files").add(folder + "/large");
    assertThat(JobRun.whyNotRun(cluster, job)).contains("no readable file " + folder + "/large");
    try (RandomAccessFile large = new RandomAccessFile(folder + "/large", "rw")) {
      large.setLength((64 << 20) + 1);
    }
    assertThat(JobRun.whyNotRun(cluster, job)).contains("64 MiB");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '#', value = {
      "seq 100000 >&2; exit 3                      # 99999 | 100000",
      "false | cat                                 # exited with status 1",
      "(sort; exit 3) | sort | head -n 1           # status 141",
      "sort | head -n 1 && echo skipped            # status 141",
      "absent                                      # status 127",
      "head -n 1                                   # before it had read all its input",
      "cat /dev/zero                               # max-record-size",
      "seq -f reporter:counter:g,%g,1 100000 >&2   # counters",
      "sleep 1000                                  # neither read nor wrote for 3000 ms"})
  void aFailedScriptFailsItsJob(String mapper, String because) throws IOException {
    ObjectNode job = job("line\n".repeat(100_000), mapper, 0).put("taskTimeoutSeconds", mapper.startsWith("sleep") ? 3 : 600);
    assertThat(JobRun.submit(cluster, job).awaitFailure(because).path("skipped")).isEmpty();
    assertThat(output).doesNotExist();
  }

  @Test
  void aScriptNeedNotReadAShortInput() throws IOException {
    assertThat(outputOf(job("line\n".repeat(20_000), "head -n 1", 0))).containsExactly("line\t");
  }

  @Test
  void aPipelineMayEndWithACommandThatReadsOnlyTheStart() throws IOException {
    assertThat(outputOf(job("line\n".repeat(100_000), "cd . && sort | head -n 1", 0))).containsExactly("line\t");
  }

  @Test
  void aStatusIsASignOfLife() throws IOException {
    assertThat(outputOf(job("a", "for i in {1..16}; do echo reporter:status:$i >&2; sleep 0.5; done; cat", 0).put("taskTimeoutSeconds", 5)))
        .containsExactly("a\t");
  }

  /** The second death of the node fails the job. The two regular stops before them do not count. */
  @Test
  void attemptsThatDieWithTheirNodeFailTheJob() throws IOException {
    Path starts = Files.createTempFile(folder, "starts", "");
    JobRun run = JobRun.submit(cluster, job("a", "echo >> %1$s; [ $(wc -l < %1$s) -gt 4 ] || sleep 1000".formatted(starts), 0));
    for (int start = 1; start <= 4; start++) {
      int expected = start;
      Await.until("start " + start, () -> Files.readAllLines(starts).size() == expected);
      if (start <= 2) {
        ProcessHandle.of(cluster.pid("n1")).orElseThrow().destroy();
        Await.until("the node has stopped", () -> cluster.aliveIds().isEmpty());
      } else {
        cluster.kill("n1");
      }
      cluster.restart("n1");
    }
    run.awaitFailure("map task 0 failed 2 times", "the node died");
    assertThat(Files.readAllLines(starts)).hasSize(4);
  }

  /** The first sleep is an orphan, the second one has left the process group, and the third one has done both. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void noProcessOutlivesItsJobOrItsNode(boolean killsNode) throws IOException {
    Path pids = Files.createTempFile(folder, "pids", "");
    JobRun run = JobRun.submit(cluster,
        job("a", """
            exec >> %s; echo $PPID; echo $$
            (sleep 1000 & echo $!); setsid sleep 1000 & echo $!; (setsid sleep 1000 & echo $!); wait""".formatted(pids), 0));
    Await.until("the script runs", () -> Files.readAllLines(pids).size() == 5);
    List<ProcessHandle> processes = Files.readAllLines(pids).stream().map(pid -> ProcessHandle.of(Long.parseLong(pid)).orElseThrow()).toList();

    if (killsNode) {
      cluster.kill("n1");
      awaitEnd(processes);
      cluster.restart("n1");
    }
    Await.until("the job is cancelled", () -> cluster.expect(200, "DELETE", "/v1/mapreduce/jobs/" + run.id(), "").hasNonNull("ended"));
    awaitEnd(processes);
  }

  /** A zombie has no command. */
  private static void awaitEnd(List<ProcessHandle> processes) {
    Await.until(processes + " have ended", () -> processes.stream().allMatch(process -> process.info().command().isEmpty()));
  }
}
