package io.flotilla.mapreduce.scheduler;

import io.flotilla.mapreduce.job.JobPlan;
import java.util.List;
import java.util.OptionalLong;

/** Decides when a job is planned. Planning runs within the coordinator's node, so it must neither fill nor end that node. */
final class Plannings {
  /** Each takes a thread and memory. */
  private static final int MAX_IN_PROGRESS = 4;
  private static final int MAX_DEATHS = 2;
  /** The plans of all running jobs may take this part of the heap. A larger plan needs the others to be as small a part of that. */
  private static final int HEAP_DIVISOR = 8;
  /** Such a plan never waits for room. The limit of the queue bounds their number. */
  private static final int SMALL_BYTES = 8 * 1024;

  private Plannings() {}

  /** A node repeats its deaths until it is told that the job has ended. So each coordinator learns them. */
  static void onDied(Draft draft, String node, String jobId, int deaths) {
    draft.jobs().find(jobId).filter(job -> !job.isEnded()).ifPresentOrElse(
        job -> draft.plans.put(job.number(), draft.plan(job).withDeaths(node, deaths)),
        () -> draft.effect(new SchedulerEffect.Forget(node, jobId)));
  }

  static void onEnded(Draft draft, String jobId) {
    draft.jobs().find(jobId).ifPresent(job -> draft.plans.computeIfPresent(job.number(), (_, plan) -> plan.withSince(OptionalLong.empty())));
  }

  /** Returns whether the plan may be stored. Otherwise the job is planned again when there is room. */
  static boolean admits(Draft draft, JobRecord job, JobPlan plan) {
    draft.plans.put(job.number(), draft.plan(job).withHeapBytes(plan.heapBytes()));
    return hasRoom(draft, storedBytes(draft), draft.plan(job));
  }

  static void advance(Draft draft) {
    unplanned(draft).forEach(job -> maybeFail(draft, job));
    if (!draft.isAdopting()) { // Until then, the slots and the deaths are not known.
      beginInOrder(draft, unplanned(draft).stream().filter(job -> !draft.plan(job).isInProgress()).toList());
    }
  }

  private static List<JobRecord> unplanned(Draft draft) {
    return draft.jobs().jobs().values().stream().filter(job -> job.stage() instanceof Stage.Planning).toList();
  }

  private static void maybeFail(Draft draft, JobRecord job) {
    PlanState plan = draft.plan(job);
    long timeoutMillis = draft.settings.planningTimeoutMillis();
    if (plan.deaths() >= MAX_DEATHS) {
      draft.decide(job.id(), JobResult.failed("a node died %d times while it was planning this job (%s); it crashed, was killed or ran out of memory"
          .formatted(plan.deaths(), String.join(", ", plan.deathsByNode().keySet()))));
    } else if (plan.isInProgress() && draft.now.millis() - plan.sinceMillis().getAsLong() > timeoutMillis) {
      draft.decide(job.id(), JobResult.failed("the planning took longer than flotilla.mapreduce.planning-timeout = %d s".formatted(timeoutMillis / 1000)));
    }
  }

  private static void beginInOrder(Draft draft, List<JobRecord> waiting) {
    if (waiting.isEmpty()) {
      return;
    }
    long storedBytes = storedBytes(draft);
    int slots = Math.max(1, draft.workers.values().stream().mapToInt(WorkerState::slots).sum());
    for (JobRecord job : waiting) {
      PlanState plan = draft.plan(job);
      if (hasRoom(draft, storedBytes, plan)) {
        if (!hasPlace(draft, plan)) {
          return;
        }
        draft.plans.put(job.number(), plan.withSince(OptionalLong.of(draft.now.millis())));
        draft.effect(new SchedulerEffect.Plan(job.id(), job.spec(), slots));
      }
    }
  }

  /** After a death, a job is planned alone. Otherwise it could make innocent jobs fail with it. */
  private static boolean hasPlace(Draft draft, PlanState plan) {
    List<PlanState> others = draft.plans.values().stream().filter(PlanState::isInProgress).toList();
    boolean hasSuspect = plan.deaths() > 0 || others.stream().anyMatch(other -> other.deaths() > 0);
    return others.size() < (hasSuspect ? 1 : MAX_IN_PROGRESS);
  }

  private static boolean hasRoom(Draft draft, long storedBytes, PlanState plan) {
    long limitBytes = draft.settings.heapBytes() / HEAP_DIVISOR;
    boolean isSmall = plan.heapBytes() <= SMALL_BYTES;
    return isSmall || storedBytes + plan.heapBytes() <= limitBytes || storedBytes <= limitBytes / HEAP_DIVISOR;
  }

  /** Measures the plans of earlier coordinators once. */
  private static long storedBytes(Draft draft) {
    long bytes = 0;
    for (JobRecord job : draft.jobs().jobs().values()) {
      if (job.stage() instanceof Stage.Running running) {
        if (draft.plan(job).heapBytes() == 0) {
          draft.plans.put(job.number(), draft.plan(job).withHeapBytes(running.plan().heapBytes()));
        }
        bytes += draft.plan(job).heapBytes();
      }
    }
    return bytes;
  }
}
