package io.flotilla.scenarios.compatibility;

import static java.util.stream.Collectors.toSet;

import io.flotilla.scenarios.compatibility.Ledger.Line;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The lines {@code LEVEL retired NAME} of {@code formats.txt}. Each names a deleted type that was only sent between actors,
 * or a known text that no program looks for any longer.
 *
 * <p>A stored type cannot be retired. Either Kryo stores it directly, or it is named by a line that stays in force: that of its
 * codec, of the record that contains it, or of its sealed interface.
 */
final class RetiredTypes {
  private static final String RETIRED = "retired ";
  /** The events and snapshots of the journal. */
  private static final Pattern STORED_BY_KRYO = Pattern.compile("(RaftLogEvent|LogEntry|SnapshotHeader|AcceptorChange)\\b.*");
  /** Finds the type that a line describes. For a case, that is its sealed interface. */
  private static final Pattern TYPE = Pattern.compile("(?:kryo \\d+|record|constant|case|text) ([\\w.]+)");

  private RetiredTypes() {}

  /** Returns the lines that the code must still match. Notes each line that retires a stored type, and each reused id or name. */
  static List<Line> linesInForce(Ledger ledger, Set<String> today) {
    Set<String> retired = ledger.lines().stream().map(Line::subject).filter(subject -> subject.startsWith(RETIRED))
        .map(subject -> subject.substring(RETIRED.length())).collect(toSet());
    retired.stream().filter(STORED_BY_KRYO.asMatchPredicate())
        .forEach(type -> ledger.forbidden(RETIRED + type, "This type is stored, so old folders need it."));
    for (String subject : today) {
      if (describesOneOf(retired, subject)) {
        ledger.forbidden(subject, "This type is retired. Delete it, or give a new type another name.");
      }
    }
    ledger.lines().stream().map(Line::subject).filter(subject -> describesOneOf(retired, subject))
        .flatMap(subject -> successorOfId(subject, today).stream())
        .forEach(subject -> ledger.forbidden(subject, "This id belonged to a retired message. Take one that is not listed."));
    return ledger.lines().stream()
        .filter(line -> !line.subject().startsWith(RETIRED) && !describesOneOf(retired, line.subject())).toList();
  }

  private static boolean describesOneOf(Set<String> types, String subject) {
    Matcher type = TYPE.matcher(subject);
    return type.lookingAt() && types.contains(type.group(1));
  }

  private static Optional<String> successorOfId(String subject, Set<String> today) {
    if (!subject.startsWith("kryo ")) {
      return Optional.empty();
    }
    String id = subject.substring(0, subject.lastIndexOf(' ') + 1);
    return today.stream().filter(other -> other.startsWith(id) && !other.equals(subject)).findFirst();
  }
}
