package io.flotilla.scenarios.batch;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.LocalCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** A job on a cluster. It is submitted and observed over HTTP, through any running node. */
public final class JobRun {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String JOBS = "/v1/mapreduce/jobs";

  private final LocalCluster cluster;
  private final String id;
  private final Path output;

  private JobRun(LocalCluster cluster, String id, Path output) {
    this.cluster = cluster;
    this.id = id;
    this.output = output;
  }

  /** Describes a built-in job. */
  public static ObjectNode job(String name, Path output, int reducers, String... input) {
    ObjectNode job = JSON.createObjectNode().put("job", name).put("output", output.toString()).put("reducers", reducers);
    ArrayNode globs = job.putArray("input");
    Stream.of(input).forEach(globs::add);
    return job;
  }

  /** Describes a job of {@link io.flotilla.scenarios.jobs}. */
  public static ObjectNode job(Class<?> type, Path jar, Path output, int reducers, Map<String, String> params, String... input) {
    ObjectNode job = job(type.getName(), output, reducers, input).put("jar", jar.toString());
    job.set("params", JSON.valueToTree(params));
    return job;
  }

  public static JobRun submit(LocalCluster cluster, ObjectNode job) {
    UUID session = UUID.randomUUID();
    JsonNode accepted = Await.value("the job is accepted", () -> {
      HttpResponse<String> response = post(cluster, job, session);
      if (response.statusCode() == 400 || response.statusCode() == 409) {
        throw new AssertionError(response.body());
      }
      return response.statusCode() == 202 ? Optional.of(JSON.readTree(response.body())) : Optional.empty();
    });
    return new JobRun(cluster, accepted.path("id").asString(), Path.of(job.path("output").asString()));
  }

  /** Submits a job that must be refused. Empty if its planning takes over two seconds: it is then accepted, and fails. */
  public static Optional<HttpResponse<String>> refusalOf(LocalCluster cluster, ObjectNode job) throws IOException {
    return Optional.of(post(cluster, job, UUID.randomUUID())).filter(response -> response.statusCode() / 100 == 4);
  }

  /** The message of a job that must not run. It is a failure if the job was accepted while it was still being planned. */
  public static String whyNotRun(LocalCluster cluster, ObjectNode job) {
    UUID session = UUID.randomUUID();
    return Await.value("the job is refused or fails", () -> {
      HttpResponse<String> response = post(cluster, job, session);
      return Optional.ofNullable(JSON.readTree(response.body()).path(response.statusCode() / 100 == 4 ? "detail" : "failure").stringValue(null));
    });
  }

  /** With the same session, the job is submitted only once. */
  private static HttpResponse<String> post(LocalCluster cluster, ObjectNode job, UUID session) throws IOException {
    return cluster.sendJson(cluster.aliveIds().getFirst(), "POST", JOBS, job.toString(),
        "Flotilla-Session", session.toString(), "Flotilla-Sequence", "0");
  }

  public String id() {
    return id;
  }

  public JsonNode status() throws IOException {
    return JSON.readTree(cluster.get(cluster.aliveIds().getLast(), JOBS + "/" + id).body());
  }

  /** Waits until the condition holds for the job, or the job has ended. */
  public JsonNode await(String what, Predicate<JsonNode> holds) {
    return Await.value(id + ": " + what, () -> {
      JsonNode job = status();
      return holds.test(job) || job.hasNonNull("ended") ? Optional.of(job) : Optional.empty();
    });
  }

  public JsonNode awaitEnd() {
    return await("ends", _ -> false);
  }

  public JsonNode awaitSuccess() {
    JsonNode job = awaitEnd();
    assertThat(job.path("state").asString()).as(job.toString()).isEqualTo("succeeded");
    assertThat(output.resolve("_SUCCESS")).exists();
    return job;
  }

  public JsonNode awaitFailure(String... because) {
    JsonNode job = awaitEnd();
    assertThat(job.path("state").asString()).as(job.toString()).isEqualTo("failed");
    assertThat(job.path("failure").asString()).contains(because);
    return job;
  }

  /** The lines of all output files, sorted as text. */
  public List<String> output() {
    return output(output);
  }

  public static List<String> output(Path folder) {
    List<String> lines = new ArrayList<>();
    try (Stream<Path> parts = Files.list(folder)) {
      for (Path part : parts.filter(path -> path.getFileName().toString().startsWith("part-")).toList()) {
        lines.addAll(Files.readAllLines(part));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return lines.stream().sorted().toList();
  }
}
