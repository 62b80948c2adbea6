package io.flotilla.cli.jobs;

import io.flotilla.mapreduce.job.Counters;
import io.flotilla.text.Printable;
import io.flotilla.text.Quantities;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Prints a job's state or result: amounts of data, retries and skipped records, the slowest task. */
final class JobSummary {
  private static final Set<String> OURS = Set.of(Counters.MAP_INPUT_RECORDS, Counters.MAP_INPUT_BYTES, Counters.MAP_OUTPUT_RECORDS,
      Counters.MAP_OUTPUT_BYTES, Counters.COMBINE_INPUT_RECORDS, Counters.COMBINE_OUTPUT_RECORDS, Counters.SPILLED_RECORDS,
      Counters.SPILLS, Counters.SHUFFLE_BYTES, Counters.REDUCE_MERGES, Counters.REDUCE_INPUT_GROUPS, Counters.REDUCE_INPUT_RECORDS,
      Counters.REDUCE_OUTPUT_RECORDS, Counters.REDUCE_OUTPUT_BYTES, Counters.SKIPPED_RECORDS, Counters.MALFORMED_RECORDS,
      Counters.MAP_OBJECT_BYTES, Counters.MAP_LOCAL_BYTES, Counters.IGNORED_FILES);

  private final JobView job;

  private JobSummary(JobView job) {
    this.job = job;
  }

  static void print(PrintWriter out, JobView job) {
    new JobSummary(job).print(out);
  }

  private void print(PrintWriter out) {
    out.println("%s %s: %s %s %s".formatted(job.id(), job.job(), job.state(), job.hasEnded() ? "after" : "for",
        Quantities.time(job.time(Instant.now()))));
    line(out, "map", map());
    long objectBytes = job.counter(Counters.MAP_OBJECT_BYTES);
    if (objectBytes > 0) {
      long percent = 100 * job.counter(Counters.MAP_LOCAL_BYTES) / objectBytes;
      line(out, "local", "%s %% of %s in objects".formatted(percent, Quantities.bytes(objectBytes)));
    }
    if (!job.mapOnly()) {
      line(out, "shuffle", Quantities.bytes(job.counter(Counters.SHUFFLE_BYTES)));
      line(out, "reduce", reduce());
    }
    if (job.counter(Counters.SKIPPED_RECORDS) > 0) {
      line(out, "skipped", Quantities.count(job.counter(Counters.SKIPPED_RECORDS), "bad record"));
      job.skipped().forEach(bad -> line(out, "", "%s:%d in %s: %s".formatted(bad.source(), bad.offset(), bad.task(), bad.reason())));
    }
    if (job.counter(Counters.IGNORED_FILES) > 0) {
      line(out, "ignored", "%s that other jobs have left, such as _SUCCESS or those in _temporary"
          .formatted(Quantities.count(job.counter(Counters.IGNORED_FILES), "file")));
    }
    if (job.counter(Counters.MALFORMED_RECORDS) > 0) {
      line(out, "warning", "%s not UTF-8, which the job got as bytes; --encoding converts them"
          .formatted(Quantities.count(job.counter(Counters.MALFORMED_RECORDS), "line is", "lines are")));
    }
    job.slowest().stream().limit(1).forEach(task -> line(out, "slowest", slowest(task)));
    job.counters().forEach((name, value) -> {
      if (!OURS.contains(name)) {
        line(out, "counter", "%s %s".formatted(name, number(value)));
      }
    });
    line(out, "output", job.output());
    if (job.failure() != null) {
      line(out, "failure", job.failure());
    }
    out.flush();
  }

  private static void line(PrintWriter out, String name, String text) {
    out.println("  %-8s %s".formatted(name, Printable.line(text)));
  }

  private String map() {
    List<String> parts = tasks(job.map());
    parts.add("%s of %s in".formatted(records(Counters.MAP_INPUT_RECORDS), Quantities.bytes(job.counter(Counters.MAP_INPUT_BYTES))));
    parts.add(records(Counters.MAP_OUTPUT_RECORDS) + " out");
    if (job.counter(Counters.COMBINE_INPUT_RECORDS) > 0) {
      parts.add("combined to " + number(job.counter(Counters.COMBINE_OUTPUT_RECORDS)));
    }
    parts.add("%s of %s".formatted(Quantities.count(job.counter(Counters.SPILLS), "spill"), records(Counters.SPILLED_RECORDS)));
    return String.join(", ", parts);
  }

  private String reduce() {
    List<String> parts = tasks(job.reduce());
    parts.add(Quantities.count(job.counter(Counters.REDUCE_INPUT_GROUPS), "group") + " of "
        + records(Counters.REDUCE_INPUT_RECORDS));
    parts.add("%s of %s out".formatted(records(Counters.REDUCE_OUTPUT_RECORDS), Quantities.bytes(job.counter(Counters.REDUCE_OUTPUT_BYTES))));
    return String.join(", ", parts);
  }

  private List<String> tasks(JobView.Phase phase) {
    List<String> parts = new ArrayList<>();
    parts.add(job.hasSucceeded() ? Quantities.count(phase.tasks(), "task")
        : "%d of %s done".formatted(phase.done(), Quantities.count(phase.tasks(), "task")));
    parts.add(Quantities.count(phase.retries(), "retry", "retries"));
    parts.add(Quantities.count(phase.backups(), "backup"));
    return parts;
  }

  private static String slowest(JobView.SlowTask task) {
    return String.format(Locale.ROOT, "%s on %s: %s, %.1f times the median", task.task(), task.node(),
        Quantities.time(Duration.ofMillis(task.millis())), task.millis() / (double) Math.max(1, task.medianMillis()));
  }

  private String records(String counter) {
    return Quantities.count(job.counter(counter), "record");
  }

  private static String number(long number) {
    return String.format(Locale.ROOT, "%,d", number);
  }
}
