package io.flotilla.mapreduce.job;

/**
 * The planner of a node that every account of its machine can send messages to. It refuses each job that would use the node's own
 * account. Each step checks that, because a stranger could store a job of any state in {@code meta}.
 */
public record StoreOnlyPlanner(JobPlanner planner) implements JobPlanner {
  static final String REFUSAL = "a job with code or with a path of the file system needs flotilla.remoting.tls, because every account of "
      + "the machine could submit it through the ports between the nodes. A cluster of 'up' gets its certificate after 'down' and 'up'. "
      + "For other nodes, see docs/access.md. "
      + "flotilla.insecure = on accepts the risk, and needs flotilla.access = on to keep access control";

  @Override
  public JobPlan plan(JobSpec spec, int slots) throws JobRefusedException {
    throwUnlessInStore(spec);
    return planner.plan(spec, slots);
  }

  @Override
  public void prepareOutput(String jobId, JobSpec spec) throws JobRefusedException {
    throwUnlessInStore(spec);
    planner.prepareOutput(jobId, spec);
  }

  @Override
  public void commitOutput(String jobId, JobSpec spec) throws JobRefusedException {
    throwUnlessInStore(spec);
    planner.commitOutput(jobId, spec);
  }

  /** A folder stays, because a stranger could have named it. */
  @Override
  public void abortOutput(String jobId, JobSpec spec) {
    if (!JobSpec.isPath(spec.output())) {
      planner.abortOutput(jobId, spec);
    }
  }

  private static void throwUnlessInStore(JobSpec spec) throws JobRefusedException {
    if (spec.usesNodeAccount()) {
      throw new JobRefusedException(JobRefusedException.Reason.CONFLICT, REFUSAL);
    }
  }
}
