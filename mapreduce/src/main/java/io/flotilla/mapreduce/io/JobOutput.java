package io.flotilla.mapreduce.io;

import io.flotilla.mapreduce.job.JobRefusedException;
import java.io.IOException;

/** The whole output of a job. Each step may be repeated, even by another coordinator. */
public sealed interface JobOutput permits OutputFolder, OutputKeys, OutputObjects, OutputTable {
  /**
   * Checks that the job may write to the output location.
   *
   * @throws JobRefusedException if a folder or prefix already contains something, or a table does not exist
   */
  void requireAvailable() throws JobRefusedException, IOException;

  /**
   * Creates the output location and records the job that owns it.
   *
   * @throws JobRefusedException if it contains something that is not this job's
   */
  void prepare(String jobId) throws JobRefusedException, IOException;

  /** Marks the output as complete. Called when all parts are there. */
  void commit(String jobId) throws IOException;

  /** Removes what this job has written, and nothing else. */
  void abort(String jobId) throws IOException;
}
