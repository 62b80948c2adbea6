package io.flotilla.embedded;

import io.flotilla.cluster.node.Service;
import io.flotilla.cluster.registry.GroupKinds;
import io.flotilla.text.Causes;
import io.flotilla.text.Printable;
import io.flotilla.text.Quantities;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The last failure of each of the application's machines on this node. Without it, the application would only see that a
 * group has no leader, because it may have no logging backend. Thread-safe.
 */
final class MachineFailures implements Service {
  private static final int MAX_EXCEPTION_CHARS = 1_000;

  private record Failure(String machine, String method, Throwable thrown, long nanos) {
    Duration age() {
      return Duration.ofNanos(System.nanoTime() - nanos);
    }

    /** Gives the age, because the machine may have recovered since. */
    String describe() {
      StringBuilder exception = new StringBuilder();
      Causes.describe(thrown).codePoints().limit(MAX_EXCEPTION_CHARS).forEach(exception::appendCodePoint);
      return "%s ago, the state machine %s failed in %s: %s"
          .formatted(Quantities.time(age()), machine, method, Printable.line(exception.toString()));
    }
  }

  private final Map<String, Failure> byGroup = new ConcurrentHashMap<>();

  void note(String machine, String method, Throwable thrown) {
    byGroup.put(GroupKinds.firstGroupOf(machine), new Failure(machine, method, thrown, System.nanoTime()));
  }

  @Override
  public Optional<String> lastFailureOf(String groupId) {
    return Optional.ofNullable(byGroup.get(groupId)).map(Failure::describe);
  }

  /** Adds the machine's last failure to the reason why a call has no reply. */
  String explain(String machine, String reason) {
    return lastFailureOf(GroupKinds.firstGroupOf(machine)).map(last -> reason + "; " + last).orElse(reason);
  }

  /** Adds the latest failure to an end of the node that has no cause. Pekko does not say which fatal error has stopped it. */
  IllegalStateException explain(IllegalStateException end) {
    if (end.getCause() != null) {
      return end;
    }
    return byGroup.values().stream().min(Comparator.comparing(Failure::age))
        .map(last -> new IllegalStateException(end.getMessage() + "; " + last.describe(), last.thrown())).orElse(end);
  }
}
