package io.flotilla.scenarios.compatibility;

import io.flotilla.scenarios.compatibility.Ledger.Line;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Something that programs may rely on, such as a method or an option. Its subject begins with a word for its kind.
 *
 * @param closedBy the subject of its type or command, if it must not be added once that one is released
 */
record Offer(String subject, Optional<String> closedBy) {
  /** These kinds say what a program must do. So they may disappear. */
  private static final Set<String> DEMANDS = Set.of("abstract", "required");

  static Offer of(String subject) {
    return new Offer(subject, Optional.empty());
  }

  static Offer closedBy(String owner, String subject) {
    return new Offer(subject, Optional.of(owner));
  }

  /**
   * Checks that everything in the ledger is still offered, and that everything offered is in the ledger.
   *
   * @param ifGone the advice for a kind, if a released offer is missing
   * @param ifForbidden the advice for a kind, if a new offer would break released programs
   */
  static void compare(Collection<Offer> today, Ledger ledger, UnaryOperator<String> ifGone,
      UnaryOperator<String> ifForbidden) throws IOException {
    Set<String> subjects = today.stream().map(Offer::subject).collect(Collectors.toSet());
    for (Line line : ledger.lines()) {
      if (!subjects.contains(line.subject()) && !DEMANDS.contains(kindOf(line.subject()))) {
        ledger.broken(line, "today it is missing or different", ifGone.apply(kindOf(line.subject())));
      }
    }
    for (Offer offer : today) {
      int level = ledger.find(offer.subject).map(Line::level).orElse(Levels.OPEN);
      if (offer.closedBy.flatMap(ledger::find).filter(owner -> owner.level() < level).isPresent()) {
        ledger.forbidden(offer.subject, ifForbidden.apply(kindOf(offer.subject)));
      }
    }
    List<Line> missing = today.stream().map(Offer::subject).distinct().filter(subject -> ledger.find(subject).isEmpty())
        .map(subject -> Line.unreleased(subject, "")).toList();
    ledger.verify(missing, "Once they are released, programs rely on them.");
  }

  private static String kindOf(String subject) {
    return subject.substring(0, subject.indexOf(' '));
  }
}
