package io.flotilla.simulation.serializability;

import java.util.List;

/**
 * A transaction as its client saw it. Each key holds a list, and each element is appended to a key at most once in the whole history.
 *
 * @param steps in their order. Reads count only if the transaction is {@link Status#COMMITTED}
 * @param invoked when the client sent it, by any counter that all clients share
 * @param ended when the client got the answer; ignored unless it is committed
 */
public record ListTransaction(List<Step> steps, Status status, long invoked, long ended) {
  public enum Status { COMMITTED, ABORTED, UNKNOWN }

  public sealed interface Step {}

  public record Append(String key, String element) implements Step {}

  /** The read includes the transaction's own earlier elements. */
  public record Read(String key, List<String> elements) implements Step {}

  public ListTransaction {
    steps = List.copyOf(steps);
  }

  List<Append> appends() {
    return steps.stream().filter(Append.class::isInstance).map(Append.class::cast).toList();
  }
}
