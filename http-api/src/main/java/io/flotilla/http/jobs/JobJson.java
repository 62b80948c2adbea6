package io.flotilla.http.jobs;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.flotilla.mapreduce.job.JobOptions;
import io.flotilla.mapreduce.job.JobSpec;
import io.flotilla.mapreduce.job.JobStatus;
import io.flotilla.mapreduce.job.JobStatus.PhaseStatus;
import io.flotilla.mapreduce.job.JobStatus.SlowTask;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** A MapReduce job in the JSON format of the REST API. Times are in the format of RFC 3339, in UTC. */
record JobJson(String id, @JsonUnwrapped JobSpec spec, @JsonUnwrapped Options options,
    String state, String coordinator, String submitted, Optional<String> ended,
    PhaseStatus map, PhaseStatus reduce, Map<String, Long> counters, Optional<String> failure, List<SlowTask> slowest, List<Skipped> skipped) {

  /** Only those that the request has given. */
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  record Options(Optional<String> mapper, Optional<String> reducer, Optional<String> combiner, List<String> files,
      Optional<Long> taskTimeoutSeconds, Optional<Integer> badRecordAttempts, Optional<String> encoding, Optional<Boolean> mapOnly) {
    static Options of(JobOptions given) {
      return new Options(given.mapper(), given.reducer(), given.combiner(), given.files(), given.taskTimeout().map(Duration::toSeconds),
          given.badRecordAttempts(), given.encoding(), given.isMapOnly() ? Optional.of(true) : Optional.empty());
    }
  }

  record Skipped(String task, String source, long offset, String reason) {}

  static JobJson of(JobStatus job) {
    return new JobJson(job.id(), job.spec().withoutOptions(), Options.of(job.spec().options()),
        job.state().name().toLowerCase(Locale.ROOT), job.coordinator(), time(job.submittedMillis()),
        job.endedMillis().map(JobJson::time), job.map(), job.reduce(), job.counters().values(), job.failure(), job.slowest(),
        job.badRecords().stream().map(bad -> new Skipped(bad.task(), bad.at().source(), bad.at().offsetBytes(), bad.reason())).toList());
  }

  private static String time(long millis) {
    return Instant.ofEpochMilli(millis).toString();
  }
}
