package io.flotilla.mapreduce.scheduler;

/**
 * One incarnation of a node's worker. Its map output is lost when it ends.
 *
 * @param incarnation start time of the worker in milliseconds since the epoch. Distinguishes it from earlier workers of the same node
 * @param host where the worker serves map output
 * @param secret see {@code MapOutput.secretOf}
 */
public record WorkerSite(String node, long incarnation, String host, int port, String secret) {
  @Override
  public String toString() {
    return "%s(%d)".formatted(node, incarnation);
  }
}
