package io.flotilla.cli.jobs;

import static io.flotilla.cli.common.Json.JSON;

import com.fasterxml.jackson.annotation.JacksonInject;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.InjectableValues;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;

/**
 * A MapReduce job, as a node reports it.
 *
 * @param json the whole document, which {@code --json} prints
 * @param ended null while the job runs
 * @param failure null if the job has not failed
 */
public record JobView(@JacksonInject JsonNode json, String id, String job, String output, String state, String submitted, String ended,
    Phase map, Phase reduce, Map<String, Long> counters, String failure, List<SlowTask> slowest, List<BadRecord> skipped,
    boolean mapOnly) {
  private static final ObjectReader READER =
      JSON.readerFor(JobView.class).without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

  record Phase(int tasks, int done, double fraction, int retries, int backups) {}

  record SlowTask(String task, String node, long millis, long medianMillis) {}

  record BadRecord(String task, String source, long offset, String reason) {}

  public static JobView of(JsonNode json) throws IOException {
    try {
      return READER.with(new InjectableValues.Std().addValue(JsonNode.class, json)).readValue(json);
    } catch (JacksonException other) {
      throw new IOException("the response does not describe a job", other);
    }
  }

  boolean hasEnded() {
    return ended != null;
  }

  /** The sentence to print after a request to cancel the job. */
  public String cancellation() {
    return "%s is %s.".formatted(id, hasEnded() ? state : "still being cancelled");
  }

  boolean hasSucceeded() {
    return state.equals("succeeded");
  }

  long counter(String name) {
    return counters.getOrDefault(name, 0L);
  }

  /** Time from submission to the end, or to now if the job is still running. */
  Duration time(Instant now) {
    return Duration.between(Instant.parse(submitted), hasEnded() ? Instant.parse(ended) : now);
  }
}
