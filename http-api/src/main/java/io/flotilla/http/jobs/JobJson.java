package io.flotilla.http.jobs;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.flotilla.mapreduce.job.JobSpec;
import io.flotilla.mapreduce.job.JobStatus;
import io.flotilla.mapreduce.job.JobStatus.PhaseStatus;
import io.flotilla.mapreduce.job.JobStatus.SlowTask;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** A MapReduce job in the JSON format of the REST API. Times are in the format of RFC 3339, in UTC. */
record JobJson(String id, @JsonUnwrapped JobSpec spec, String state, String coordinator, String submitted, Optional<String> ended,
    PhaseStatus map, PhaseStatus reduce, Map<String, Long> counters, Optional<String> failure, List<SlowTask> slowest, List<Skipped> skipped) {

  record Skipped(String task, String source, long offset, String reason) {}

  static JobJson of(JobStatus job) {
    return new JobJson(job.id(), job.spec(), job.state().name().toLowerCase(Locale.ROOT), job.coordinator(), time(job.submittedMillis()),
        job.endedMillis().map(JobJson::time), job.map(), job.reduce(), job.counters().values(), job.failure(), job.slowest(),
        job.badRecords().stream().map(bad -> new Skipped(bad.task(), bad.at().source(), bad.at().offsetBytes(), bad.reason())).toList());
  }

  private static String time(long millis) {
    return Instant.ofEpochMilli(millis).toString();
  }
}
