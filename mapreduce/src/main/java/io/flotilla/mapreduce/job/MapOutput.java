package io.flotilla.mapreduce.job;

import io.flotilla.cluster.access.Secrets;

/** Where to fetch the output of a finished map task: the node that stores it, and the address of that node's segment server. */
public record MapOutput(AttemptId attempt, String node, String host, int port, String secret) {
  /** The secret with which a job's tasks fetch from a worker. They never get the worker's own secret, so they cannot fetch for other jobs. */
  public static String secretOf(String jobId, String workerSecret) {
    return Secrets.hash(jobId + "/" + workerSecret);
  }

  @Override
  public String toString() {
    return "%s at %s".formatted(attempt, node);
  }
}
