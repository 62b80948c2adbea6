package io.flotilla.node;

import io.flotilla.http.Problem;
import java.util.List;
import java.util.stream.IntStream;

/** Finds the logger that an operator means. The log abbreviates packages, as in {@code i.f.raft.actor.RaftPeer}. */
final class LoggerNames {
  private LoggerNames() {}

  /** Returns the full name. Refuses the request unless exactly one known name matches. */
  static String resolve(String given, List<String> known) {
    if (known.contains(given)) {
      return given;
    }
    String[] parts = given.split("\\.", -1);
    List<String> matches = known.stream().filter(name -> abbreviates(parts, name.split("\\.", -1))).toList();
    if (matches.size() == 1) {
      return matches.getFirst();
    }
    throw Problem.badRequest(matches.isEmpty()
        ? "logger: '%s' is not in use on this node; give a name from its log, or a package such as io.flotilla.raft"
            .formatted(given)
        : "logger: '%s' is ambiguous, must be one of %s".formatted(given, String.join(", ", matches))).refused();
  }

  private static boolean abbreviates(String[] given, String[] full) {
    int last = full.length - 1;
    return given.length == full.length && given[last].equals(full[last])
        && IntStream.range(0, last).allMatch(i -> given[i].equals(full[i]) || isInitial(given[i], full[i]));
  }

  private static boolean isInitial(String given, String full) {
    return given.length() == 1 && full.startsWith(given);
  }
}
