package io.flotilla.zookeeper.gateway;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The requests of a connection that have no answer, oldest first. Its socket limits how many there are. */
final class RequestQueue {
  static final int MAX_RUN_REQUESTS = 1_000;
  private static final int MAX_RUN_BYTES = 128 * 1024;

  private final Deque<Waiting> requests = new ArrayDeque<>(1);

  void add(Waiting request) {
    requests.addLast(request);
  }

  /** The first request and those of its kind that follow it, as far as they fit. They stay in the queue until they are answered. */
  List<Waiting> nextRun() {
    Waiting.Kind kind = first().kind();
    return firstRequests(MAX_RUN_REQUESTS, request -> request.kind() == kind);
  }

  /** The same for a write, and the writes and simple reads that follow it. */
  List<Waiting> nextMixedRun(int maxRequests) {
    return firstRequests(maxRequests, Waiting::mayJoinWrites);
  }

  private List<Waiting> firstRequests(int maxRequests, Predicate<Waiting> mayJoin) {
    List<Waiting> run = new ArrayList<>();
    long bytes = 0;
    for (Waiting request : requests) {
      bytes += request.frameBytes();
      boolean fits = bytes <= MAX_RUN_BYTES && run.size() < maxRequests;
      if (!run.isEmpty() && (!fits || !mayJoin.test(request))) {
        break;
      }
      run.add(request);
    }
    return run;
  }

  Waiting first() {
    return requests.getFirst();
  }

  Waiting removeFirst() {
    return requests.removeFirst();
  }

  boolean isEmpty() {
    return requests.isEmpty();
  }

  void dropAll(Consumer<Waiting> onDropped) {
    requests.forEach(onDropped);
    requests.clear();
  }
}
