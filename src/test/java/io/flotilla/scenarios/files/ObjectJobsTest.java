package io.flotilla.scenarios.files;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.batch.Books;
import io.flotilla.scenarios.batch.JobJar;
import io.flotilla.scenarios.batch.JobRun;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.jobs.Gated;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Object;
import tools.jackson.databind.node.ObjectNode;

/** Jobs on {@code s3://}, compared with the same jobs on folders. The kills come last, so only one node has to restart. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.MethodName.class)
@Tag("slow")
@Tag("jobs")
class ObjectJobsTest {
  private static final String BUCKET = "data";
  private static final List<String> BUILT_IN = List.of("wordcount", "sort");

  private Path folder;
  private FilesCluster cluster;

  @BeforeAll
  void start(@TempDir Path temporary) throws IOException {
    folder = temporary;
    cluster = FilesCluster.start(folder.resolve("cluster"), 3, "flotilla.mapreduce.slots=1", "flotilla.mapreduce.backup.after=1 h",
        "flotilla.mapreduce.split-size.min=256 KiB", "flotilla.mapreduce.split-size.max=256 KiB",
        "flotilla.mapreduce.sort-buffer=16 MiB", "flotilla.mapreduce.max-record-size=4 MiB");
    List<Path> books = new ArrayList<>(Books.write(folder.resolve("books"), 4, 6_000, 1));
    books.add(folder.resolve("books/packed.gz"));
    try (OutputStream packed = new GZIPOutputStream(Files.newOutputStream(books.getLast()))) {
      Files.copy(books.getFirst(), packed);
    }
    try (S3Client s3 = client()) {
      s3.createBucket(request -> request.bucket(BUCKET));
    }
    books.forEach(book -> put("books/" + book.getFileName(), RequestBody.fromFile(book)));
    put("jobs.jar", RequestBody.fromFile(JobJar.write(folder.resolve("jobs.jar"))));
    for (String name : BUILT_IN) {
      submit(job(name, folder + "/books/*", folder + "/" + name)).awaitSuccess();
    }
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  @Test
  void builtInJobsGiveTheBytesOfFolders() throws IOException, InterruptedException {
    for (String name : BUILT_IN) {
      Cli.Result result = Cli.run(folder, "mr", "run", name, "--input", "s3://data/books/*", "--output", "s3://data/" + name,
          "--reducers", "3", "--data", cluster.nodes().folder().toString());
      assertThat(result.out()).as(result.err()).contains("succeeded").containsPattern("local +\\d+ % of 1.\\d MiB in objects");
      assertThat(objectsIn(name)).isEqualTo(filesIn(name));
    }
  }

  @Test
  void eachMistakeNamesItsObject() {
    put("taken/part-r-00000", RequestBody.fromString("mine"));
    assertRefused(job("sort", "s3://none/*", "s3://data/new"), "s3://none/* cannot be used: the bucket none does not exist");
    assertRefused(job("sort", "s3://data/books/*", "s3://none/new"), "s3://none/new cannot be used: the bucket none does not exist");
    assertRefused(job("sort", "s3://data/books/*.pdf", "s3://data/new"), "no object matches the input \"s3://data/books/*.pdf\"");
    assertRefused(job("sort", "s3://data/books/*", "s3://data/taken"), "the output s3://data/taken exists already");
    assertRefused(gated("s3://data/books/*", "new").put("jar", "s3://data/no.jar"), "there is no object s3://data/no.jar");
    assertThat(objectsIn("taken")).isEqualTo(Map.of("part-r-00000", "mine"));
    assertThat(objectsIn("new")).isEmpty();
  }

  @Test
  void inputThatChangesFailsTheJob() throws IOException {
    List<String> keys = List.of("notes/a", "notes/b", "notes/c", "notes/d"); // one more than there are slots
    keys.forEach(key -> put(key, RequestBody.fromString("old")));
    Path gate = Files.createFile(folder.resolve("map"));
    JobRun run = submit(gated("s3://data/notes/*", "changed"));
    run.await("a map task runs", job -> job.path("map").path("inProgress").asInt() > 0);
    keys.forEach(key -> put(key, RequestBody.fromString("new")));
    Files.delete(gate);
    run.awaitFailure("s3://data/notes/", "was replaced or deleted while the job ran");
    assertThat(objectsIn("changed")).isEmpty();
  }

  @Test
  void killsOfAWorkerAndOfTheCoordinatorChangeNoByte() throws IOException {
    String worker = cluster.nodes().follower("meta");
    runJobsAndKill("worker", () -> worker);
    cluster.nodes().restart(worker);
    cluster.nodes().awaitReady(cluster.nodes().ids());
    runJobsAndKill("coordinator", () -> cluster.nodes().leader("meta"));
  }

  /** At the kill, a job from the bucket's jar is in the middle of its part, and the built-in jobs have just begun. */
  private void runJobsAndKill(String output, Supplier<String> victim) throws IOException {
    Path gate = Files.createFile(folder.resolve("reduce"));
    Files.deleteIfExists(folder.resolve("writing"));
    List<JobRun> runs = new ArrayList<>(List.of(submit(gated("s3://data/books/pg-0.txt", output + "/copy"))));
    runs.getFirst().await("a part is being written", _ -> Files.exists(folder.resolve("writing")));
    BUILT_IN.forEach(name -> runs.add(submit(job(name, "s3://data/books/*", "s3://data/%s/%s".formatted(output, name)))));
    cluster.nodes().kill(victim.get());
    Files.delete(gate);
    runs.stream().map(JobRun::awaitEnd).forEach(job -> assertThat(job.path("state").asString()).as(job.toString()).isEqualTo("succeeded"));
    for (String name : BUILT_IN) {
      assertThat(objectsIn(output + "/" + name)).isEqualTo(filesIn(name));
    }
    String copy = "pg-0.txt\t" + Files.readString(folder.resolve("books/pg-0.txt")) + "\n";
    assertThat(objectsIn(output + "/copy")).isEqualTo(Map.of("_SUCCESS", "", "part-r-00000", copy));
  }

  private void assertRefused(ObjectNode job, String message) {
    assertThat(JobRun.whyNotRun(cluster.nodes(), job)).contains(message);
  }

  private ObjectNode job(String name, String input, String output) {
    return JobRun.job(name, folder, 3, input).put("output", output);
  }

  private ObjectNode gated(String input, String output) {
    ObjectNode job = job(Gated.class.getName(), input, "s3://data/" + output).put("jar", "s3://data/jobs.jar").put("reducers", 1);
    job.putObject("params").put("marks", folder.toString());
    return job;
  }

  private JobRun submit(ObjectNode job) {
    return JobRun.submit(cluster.nodes(), job);
  }

  private S3Client client() {
    return cluster.client(cluster.nodes().aliveIds().getFirst());
  }

  private void put(String key, RequestBody body) {
    try (S3Client s3 = client()) {
      s3.putObject(request -> request.bucket(BUCKET).key(key), body);
    }
  }

  private Map<String, String> objectsIn(String output) {
    try (S3Client s3 = client()) {
      return s3.listObjectsV2(request -> request.bucket(BUCKET).prefix(output + "/")).contents().stream().map(S3Object::key)
          .collect(Collectors.toMap(key -> key.substring(output.length() + 1),
              key -> s3.getObjectAsBytes(request -> request.bucket(BUCKET).key(key)).asUtf8String()));
    }
  }

  private Map<String, String> filesIn(String output) throws IOException {
    Map<String, String> contents = new HashMap<>();
    for (String name : List.of("_SUCCESS", "part-r-00000", "part-r-00001", "part-r-00002")) {
      contents.put(name, Files.readString(folder.resolve(output).resolve(name)));
    }
    return contents;
  }
}
