package io.flotilla.mapreduce.job;

/**
 * Checks a job's input, class and output before the job runs, and divides the job into tasks. Also creates, completes and removes the job's output.
 * The methods access files or the store and may block. Thread-safe.
 */
public interface JobPlanner {
  /**
   * Makes the plan. An interrupt ends the work with a refusal.
   *
   * @param slots map tasks that the whole cluster can run at once. The plan has enough tasks for all of them, if possible
   * @throws JobRefusedException if no file matches, a file cannot be read, the output already exists, or the job's class or a parameter is
   *     wrong. The message gives the cause
   */
  JobPlan plan(JobSpec spec, int slots) throws JobRefusedException;

  /**
   * Creates the output location. May be repeated for the same job.
   *
   * @throws JobRefusedException if the output location contains data that is not this job's, or cannot be written
   */
  void prepareOutput(String jobId, JobSpec spec) throws JobRefusedException;

  /**
   * Marks the output as complete, after all reduce tasks are done: removes temporary files or keys. A folder also
   * gets the file {@code _SUCCESS}. May be repeated.
   *
   * @throws JobRefusedException if the output cannot be written
   */
  void commitOutput(String jobId, JobSpec spec) throws JobRefusedException;

  /** Removes the partial output of a job that failed or was cancelled. May be repeated. Logs what cannot be removed. */
  void abortOutput(String jobId, JobSpec spec);
}
