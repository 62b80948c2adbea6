package io.flotilla.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.batch.JobJar;
import io.flotilla.scenarios.batch.JobRun;
import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.scenarios.jobs.Misbehaving;
import io.flotilla.scenarios.jobs.NoJob;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Tests faulty jobs and input. The error must name the job or the place in the input, and the node must continue to run. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
@Tag("jobs")
class BadJobsTest {
  private Path folder;
  private Path jar;
  private Path text;
  private LocalCluster cluster;
  private long pid;
  private Path output;

  @BeforeAll
  void start(@TempDir Path temporary) throws IOException {
    folder = temporary;
    jar = JobJar.write(folder.resolve("jobs.jar"));
    text = Files.write(folder.resolve("text.txt"), List.of("one", "two", "bad three", "four"));
    cluster = LocalCluster.start(folder.resolve("cluster"), 1, "flotilla.mapreduce.slots=2", "flotilla.mapreduce.worker-timeout=60 s",
        "flotilla.mapreduce.max-record-size=64 KiB", "flotilla.mapreduce.sort-buffer=1 MiB", "flotilla.mapreduce.child.heap=32 MiB",
        "flotilla.mapreduce.max-attempts=2");
    pid = cluster.pid("n1");
    Await.until("jobs have a coordinator", () -> cluster.get("n1", "/v1/mapreduce/jobs").statusCode() == 200);
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  @BeforeEach
  void begin(TestInfo test) {
    output = folder.resolve("out-" + test.getTestMethod().orElseThrow().getName() + test.getDisplayName().replaceAll("\\W", ""));
  }

  @AfterEach
  void theNodeIsStillReady() {
    assertThat(ProcessHandle.of(pid)).isPresent();
    cluster.awaitReady(List.of("n1"));
  }

  private ObjectNode builtIn(String job, Path input) {
    return JobRun.job(job, output, 1, input.toString());
  }

  private ObjectNode misbehaving(String how) {
    return JobRun.job(Misbehaving.class, jar, output, 1, Map.of("how", how), text.toString());
  }

  private void assertRefused(ObjectNode job, int status, String... because) {
    // A job whose planning was too slow for a refusal is listed, so each try has its own output.
    HttpResponse<String> response = Await.value("the job is refused", () -> {
      output = folder.resolve("out-" + UUID.randomUUID());
      return JobRun.refusalOf(cluster, job.put("output", output.toString()));
    });
    assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
    assertThat(response.body()).contains("\"outcome\":\"not-applied\"").contains(because);
    assertThat(output).doesNotExist();
    assertThat(Await.value("the list of jobs", () -> Optional.of(cluster.expect(200, "GET", "/v1/mapreduce/jobs", ""))).toString())
        .doesNotContain(output.toString());
  }

  @Test
  void noFileMatches() {
    assertRefused(builtIn("wordcount", folder.resolve("absent-*.txt")), 400, folder.resolve("absent-*.txt").toString());
  }

  @Test
  void anUnknownJob() {
    assertRefused(builtIn("wordcuont", text), 400, "wordcuont", "wordcount");
  }

  @Test
  void anInvalidRegularExpression() {
    ObjectNode job = builtIn("grep", text);
    assertRefused(job, 400, "pattern");
    job.putObject("params").put("pattern", "(unclosed");
    assertRefused(job, 400, "pattern", "Unclosed");
  }

  @Test
  void anOutputThatExists() throws IOException {
    Files.createDirectories(output);
    HttpResponse<String> response = Await.value("the job is refused", () -> JobRun.refusalOf(cluster, builtIn("wordcount", text)));
    assertThat(response.statusCode()).isEqualTo(409);
    assertThat(response.body()).contains(output.toString());
    Cli.until(result -> result.status() == 1 && result.err().contains(output.toString()), folder,
        "mr", "run", "wordcount", "--input", "text.txt", "--output", output.toString(), "--data", "cluster");
    assertThat(output).isEmptyDirectory();
  }

  @Test
  void aMissingJarOrJobClass() throws IOException {
    ObjectNode job = misbehaving("print");
    assertRefused(job.deepCopy().put("jar", folder.resolve("absent.jar").toString()), 400, folder.resolve("absent.jar").toString());
    assertRefused(job.deepCopy().put("job", "com.example.Absent"), 400, "com.example.Absent");
    assertRefused(job.deepCopy().put("job", NoJob.class.getName()), 400, NoJob.class.getName(), "is not a job");
    assertRefused(misbehaving("refuse"), 400, "must be anything else");
    Files.writeString(folder.resolve("broken.jar"), "this is no jar");
    assertRefused(job.deepCopy().put("jar", folder.resolve("broken.jar").toString()), 400, Misbehaving.class.getName());
  }

  @ParameterizedTest
  @CsvSource({
      "shout, far too much to say",
      "exit, System.exit(42)",
      "eat, OutOfMemoryError"})
  void misbehavingCodeFailsOnlyItsOwnJob(String how, String because) throws IOException {
    JobRun bad = JobRun.submit(cluster, misbehaving(how));
    Path good = folder.resolve("good-" + how);
    JobRun other = JobRun.submit(cluster, JobRun.job("wordcount", good, 1, text.toString()));
    bad.awaitFailure(because, text + ":8");
    assertThat(output).doesNotExist();
    other.awaitSuccess();
    assertThat(other.output()).containsExactly("bad\t1", "four\t1", "one\t1", "three\t1", "two\t1");
  }

  @Test
  void printingAndLeftoverThreadsAreHarmless() {
    for (String how : List.of("print", "thread")) {
      output = folder.resolve("harmless-" + how);
      JobRun run = JobRun.submit(cluster, misbehaving(how));
      run.awaitSuccess();
      assertThat(run.output()).containsExactly("lines\t4");
    }
  }

  @Test
  void aJobMayHaveItsOwnSideFilesAndItsOwnRuleForBadRecords() throws IOException {
    ObjectNode job = misbehaving("side").put("badRecordAttempts", 1).put("reducers", 0);
    job.putArray("files").add(Files.writeString(folder.resolve("side.txt"), "12345").toString());
    JobRun run = JobRun.submit(cluster, job);
    assertThat(run.awaitSuccess().path("skipped").toString()).contains("the side file has 5 bytes");
    assertThat(run.output()).containsExactly("lines\t1", "lines\t1", "lines\t1");
  }

  @Test
  void aLineThatIsTooLong() throws IOException {
    Path file = Files.writeString(folder.resolve("long.txt"), "short\n" + "x".repeat(100_000) + "\nshort\n");
    JobRun.submit(cluster, builtIn("wordcount", file)).awaitFailure(file + ":6", "flotilla.mapreduce.max-record-size");
  }

  @Test
  void bytesThatAreNotUtf8() throws IOException {
    Path file = folder.resolve("latin1.txt");
    Files.write(file, "caf\u00e9 noir\nplain\n".getBytes(StandardCharsets.ISO_8859_1));
    JobRun.submit(cluster, JobRun.job("wordcount", folder.resolve("undecoded"), 1, file.toString()))
        .awaitFailure("byte 0 of " + file, "--encoding");
    assertRefused(builtIn("wordcount", file).put("encoding", "UTF-16LE"), 400, "extends ASCII");

    JobRun run = JobRun.submit(cluster, JobRun.job("wordcount", folder.resolve("decoded"), 1, file.toString()).put("encoding", "latin1"));
    run.awaitSuccess();
    assertThat(run.output()).containsExactly("caf\u00e9\t1", "noir\t1", "plain\t1");

    JsonNode sorted = JobRun.submit(cluster, JobRun.job("sort", folder.resolve("bytes"), 1, file.toString())).awaitSuccess();
    assertThat(sorted.path("counters").path("malformed.records").asLong()).isEqualTo(1);
  }

  @Test
  void aFolderAsInput() throws IOException {
    Path unreadable = Files.createDirectories(folder.resolve("folder.txt"));
    assertRefused(builtIn("wordcount", unreadable), 400, unreadable.toString());
  }
}
