package io.flotilla.mapreduce.actor;

import io.flotilla.mapreduce.job.JobPlanner;
import io.flotilla.mapreduce.job.JobRefusedException;
import io.flotilla.mapreduce.job.JobRefusedException.Reason;
import io.flotilla.mapreduce.job.PlanningMarks;
import io.flotilla.mapreduce.scheduler.SchedulerEffect.AbortOutput;
import io.flotilla.mapreduce.scheduler.SchedulerEffect.CommitOutput;
import io.flotilla.mapreduce.scheduler.SchedulerEffect.Plan;
import io.flotilla.mapreduce.scheduler.SchedulerEffect.PrepareOutput;
import io.flotilla.mapreduce.scheduler.SchedulerEffect.Slow;
import io.flotilla.mapreduce.scheduler.SchedulerInput;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out the effects that may block. Each gives the scheduler's next input. Thread-safe. */
record SlowEffects(JobPlanner planner, PlanningMarks plannings) {
  private static final Logger LOG = LoggerFactory.getLogger(SlowEffects.class);

  SchedulerInput run(Slow effect) {
    return effect instanceof Plan plan ? plannings.during(plan.jobId(), () -> resultOf(plan)) : resultOf(effect);
  }

  private SchedulerInput resultOf(Slow effect) {
    try {
      return attempt(effect);
    } catch (JobRefusedException refused) {
      return failed(effect, refused.reason(), refused.getMessage());
    } catch (RuntimeException | Error bug) {
      LOG.error("{} failed inside the node", effect, bug);
      return failed(effect, Reason.INVALID, "internal error, see the node's log: " + bug);
    }
  }

  private SchedulerInput attempt(Slow effect) throws JobRefusedException {
    return switch (effect) {
      case Plan(var jobId, var spec, var slots) -> new SchedulerInput.Planned(jobId, planner.plan(spec, slots));
      case PrepareOutput(var jobId, var spec) -> {
        planner.prepareOutput(jobId, spec);
        yield new SchedulerInput.OutputPrepared(jobId);
      }
      case CommitOutput(var jobId, var spec) -> {
        planner.commitOutput(jobId, spec);
        yield new SchedulerInput.OutputCommitted(jobId, Optional.empty());
      }
      case AbortOutput(var jobId, var spec) -> {
        planner.abortOutput(jobId, spec);
        yield new SchedulerInput.OutputAborted(jobId);
      }
    };
  }

  private static SchedulerInput failed(Slow effect, Reason reason, String why) {
    return switch (effect) {
      case Plan(var jobId, _, _) -> new SchedulerInput.Refused(jobId, reason, why);
      case PrepareOutput(var jobId, _) -> new SchedulerInput.Refused(jobId, reason, why);
      case CommitOutput(var jobId, _) -> new SchedulerInput.OutputCommitted(jobId, Optional.of(why));
      case AbortOutput(var jobId, _) -> new SchedulerInput.OutputAborted(jobId);
    };
  }
}
