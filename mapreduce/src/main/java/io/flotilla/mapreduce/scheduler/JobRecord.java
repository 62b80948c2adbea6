package io.flotilla.mapreduce.scheduler;

import io.flotilla.mapreduce.job.JobSpec;
import java.util.Optional;

/**
 * The part of a job's state that survives a change of coordinator.
 *
 * @param number counts jobs from 1; the id contains it
 * @param requestId of the request that submitted the job. Identifies repeated requests
 * @param submittedMillis wall clock, milliseconds since the epoch
 */
public record JobRecord(long number, String requestId, JobSpec spec, long submittedMillis, Stage stage) {
  private static final String PREFIX = "job-";

  public static String id(long number) {
    return PREFIX + number;
  }

  /** Parses a job's id. Empty if it is malformed. */
  static Optional<Long> number(String id) {
    String digits = id.startsWith(PREFIX) ? id.substring(PREFIX.length()) : "";
    boolean isNumber = !digits.isEmpty() && digits.length() <= 18 && digits.chars().allMatch(c -> c >= '0' && c <= '9');
    return isNumber ? Optional.of(Long.parseLong(digits)) : Optional.empty();
  }

  public String id() {
    return id(number);
  }

  public boolean isEnded() {
    return stage instanceof Stage.Ended;
  }

  /** Whether its submission was refused. Such a job is never shown. It is kept only to refuse a retry of the request alike. */
  public boolean isRefused() {
    return switch (stage) {
      case Stage.Ending ending -> ending.result().refusal().isPresent();
      case Stage.Ended ended -> ended.result().refusal().isPresent();
      case Stage.Planning _, Stage.Running _ -> false;
    };
  }

  JobRecord withStage(Stage next) {
    return new JobRecord(number, requestId, spec, submittedMillis, next);
  }

  /** Returns a copy with a shortened job description. */
  public JobRecord inBrief() {
    return new JobRecord(number, requestId, spec.inBrief(), submittedMillis, stage);
  }

  /** The names of tasks in a summary have the digits of the locale of the replica that made it. */
  public JobRecord withAsciiDigits() {
    return withStage(switch (stage) {
      case Stage.Ending(var result, var map, var reduce) -> new Stage.Ending(result, map.withAsciiDigits(), reduce.withAsciiDigits());
      case Stage.Ended(var result, var map, var reduce, long endedMillis) ->
          new Stage.Ended(result, map.withAsciiDigits(), reduce.withAsciiDigits(), endedMillis);
      case Stage.Planning _, Stage.Running _ -> stage;
    });
  }
}
