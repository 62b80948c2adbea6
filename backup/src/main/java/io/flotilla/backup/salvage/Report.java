package io.flotilla.backup.salvage;

import io.flotilla.kv.Key;
import io.flotilla.kv.salvage.Election;
import io.flotilla.kv.salvage.Meta;
import io.flotilla.kv.salvage.Salvage;
import io.flotilla.kv.salvage.Source;
import io.flotilla.kv.salvage.Survivor;
import io.flotilla.kv.salvage.Verdicts;
import io.flotilla.text.Printable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells the user where the salvaged data came from, and what it may lack. */
final class Report {
  private static final int LISTED_KEYS = 10;

  private final Salvage salvage;
  private final OtherParts parts;
  private final List<String> damagedFolders;
  private final List<Path> unprovenFolders;
  private final List<String> warnings = new ArrayList<>();
  private final List<Key> leftOut = new ArrayList<>();

  Report(Salvage salvage, OtherParts parts, List<String> damagedFolders, List<Path> unprovenFolders) {
    this.salvage = salvage;
    this.parts = parts;
    this.damagedFolders = damagedFolders;
    this.unprovenFolders = unprovenFolders;
  }

  /** The replicas are still used, because a majority has elected them. */
  void onNewerBase(Source source, String base) {
    warnings.add("%s: %s has a later write than %s, and was not used. ".formatted(shown(source), base, groupOf(source))
        + "The folders may be old copies.");
  }

  void onLeftOut(Key notUtf8) {
    leftOut.add(notUtf8);
  }

  List<String> damage() {
    return Stream.concat(damagedFolders.stream(), salvage.damage().stream()).toList();
  }

  /** What is lost, or may be. A user who names a base accepts the loss of later writes. */
  List<String> losses(Optional<Rescue.Base> base) {
    List<String> lines = new ArrayList<>();
    if (base.isEmpty()) {
      if (salvage.meta().isEmpty()) {
        lines.add(ofMeta(base));
      }
      salvage.sources().stream().filter(Report::isInDoubt).forEach(source -> lines.add(doubtAbout(source)));
      salvage.undecided().forEach(transaction -> lines.add(ofUndecided(transaction)));
    }
    lines.addAll(warnings);
    ofLeftOut().ifPresent(lines::add);
    return lines;
  }

  private static boolean isInDoubt(Source source) {
    return source.isLoss() || source.state() == Source.State.IN_MOVE;
  }

  private Optional<String> ofLeftOut() {
    return leftOut.stream().findFirst().map(first ->
        "Left out %s that a backup cannot have, because they are not UTF-8. The first has the bytes %s."
            .formatted(count(leftOut.size()), HexFormat.of().formatHex(first.utf8())));
  }

  List<String> ofResult(Optional<Rescue.Base> base, Map<Source, Spool.Section> fromBase,
      Map<Source, Spool.Section> fromReplicas) {
    List<String> lines = new ArrayList<>(damage());
    lines.add(ofMeta(base));
    salvage.groups().forEach(group -> lines.add(ofGroup(group, fromReplicas)));
    salvage.lostGroups().forEach(group -> lines.add(group + ": no replica is left."));
    lines.addAll(parts.describe());
    for (Source source : salvage.sources()) {
      if (fromBase.containsKey(source)) {
        lines.add(ofBase(source, fromBase.get(source), base.orElseThrow()));
      } else if (isInDoubt(source)) {
        lines.add(doubtAbout(source));
      }
    }
    lines.addAll(warnings);
    ofLeftOut().ifPresent(lines::add);
    salvage.undecided().forEach(transaction -> lines.add(ofUndecided(transaction)));
    unprovenFolders.forEach(folder ->
        lines.add("Nothing proves that %s belongs to the same cluster as the other folders.".formatted(folder)));
    if (Stream.concat(elections(), parts.elections()).anyMatch(election -> !election.hasMajority())) {
      lines.add("Groups without a majority may lack their last writes, even parts of transactions.");
    }
    if (salvage.sources().stream().anyMatch(Source::isLoss) || !fromBase.isEmpty()) {
      lines.add("The keys are not of one moment, so transactions across the ranges above may be incomplete.");
    }
    return lines;
  }

  private Stream<Election> elections() {
    return Stream.concat(salvage.meta().map(Meta::election).stream(),
        salvage.groups().stream().filter(group -> !salvage.isRemoved(group.id())).map(Survivor::election));
  }

  private String ofMeta(Optional<Rescue.Base> base) {
    return "meta: " + salvage.meta().map(meta -> "the users and tokens " + originOf(meta.election()))
        .or(() -> base.map(earlier -> "no replica is left. The users and tokens are from %s.".formatted(earlier.name())))
        .orElse("no replica is left, so the users and tokens are lost.");
  }

  private String ofGroup(Survivor group, Map<Source, Spool.Section> fromReplicas) {
    long keys = fromReplicas.entrySet().stream().filter(entry -> entry.getKey().group().equals(Optional.of(group.id())))
        .mapToLong(entry -> entry.getValue().keys()).sum();
    String name = group.id().name() + (salvage.isRemoved(group.id()) ? " (removed)" : "");
    String remark = group.isClosed() ? " It is closed for an unfinished restore, so keys may be missing." : "";
    return "%s: %s %s%s".formatted(name, count(keys), originOf(group.election()), remark);
  }

  static String originOf(Election election) {
    return "from %s, up to entry %s, %s a majority.".formatted(
        election.winner().place(), election.lastIndex(), election.hasMajority() ? "with" : "without");
  }

  private static String ofBase(Source source, Spool.Section section, Rescue.Base base) {
    String reason = switch (source.state()) {
      case MISSING -> "No replica has this range.";
      case PARTIAL -> "%s has only a part of this range.".formatted(groupOf(source));
      case CURRENT, MINORITY, IN_MOVE, OUTDATED -> "The replica of %s is older.".formatted(groupOf(source));
    };
    return "%s: %s from %s. %s".formatted(shown(source), count(section.keys()), base.describe(), reason);
  }

  private static String doubtAbout(Source source) {
    String other = source.other().orElse("another group");
    return shown(source) + ": " + switch (source.state()) {
      case MISSING -> "lost, because no replica has these keys."
          + source.other().map(" They were in %s."::formatted).orElse("");
      case PARTIAL -> "incomplete, because %s has only some of these keys.".formatted(groupOf(source));
      case OUTDATED -> "outdated, because %s has these keys only as they were before they moved to %s."
          .formatted(groupOf(source), other);
      case IN_MOVE -> "from %s, in the middle of a move. If the move continued in %s, keys or writes may be missing."
          .formatted(groupOf(source), other);
      case CURRENT, MINORITY -> throw new IllegalArgumentException("the line of its group says all about " + source);
    };
  }

  private static String ofUndecided(Verdicts.Undecided transaction) {
    String keys = transaction.keys().stream().limit(LISTED_KEYS).map(key -> "'" + Printable.line(key.utf8()) + "'")
        .collect(Collectors.joining(", ", "", transaction.keys().size() > LISTED_KEYS ? ", ..." : ""));
    return "Aborted the transaction %s on %s, because the vote of %s is unknown. It may have been acknowledged."
        .formatted(transaction.id(), keys, String.join(" and ", transaction.silentGroups()));
  }

  private static String groupOf(Source source) {
    return source.group().orElseThrow().name();
  }

  private static String shown(Source source) {
    return Printable.line(source.range().toString());
  }

  private static String count(long keys) {
    return String.format(Locale.ROOT, keys == 1 ? "%,d key" : "%,d keys", keys);
  }
}
