package io.flotilla.simulation.theatre;

import io.flotilla.simulation.linearizability.Call;
import io.flotilla.simulation.linearizability.Outcome;
import io.flotilla.simulation.world.DiskConditions;
import io.flotilla.simulation.world.Slowdown;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Describes the events of a scenario and the calls of its clients. */
final class Sentences {
  private record Rule(Pattern event, Function<MatchResult, String> sentence) {}

  /** The text of an event is part of the run's hash. So it stays as it is, and these rules translate it. */
  private static final List<Rule> RULES = List.of(
      rule("start (\\S+)", "%s starts."),
      rule("crash (\\S+)", "%s crashes."),
      rule("pause (\\S+)", "%s pauses."),
      rule("resume (\\S+)", "%s resumes."),
      rule("cut (\\S+) -> (\\S+)", "The link from %s to %s is cut."),
      rule("repair (\\S+) -> (\\S+)", "The link from %s to %s is repaired."),
      rule("disconnect (\\S+)", "%s is cut off from all other nodes."),
      rule("reconnect (\\S+)", "%s is connected again."),
      rule("heal the network", "All links are repaired."),
      rule("([^\\s#]+)\\S* recovered: t(\\d+), log ends at \\d+/(\\d+)",
          "%s recovers a replica in term %s, with a log up to entry %s."),
      rule("disk of (\\S+) did (\\d+) of (\\d+) unfinished tasks", "The disk of %s completes %s of %s unfinished tasks."),
      new Rule(Pattern.compile("([A-Z]+) of (\\S+) takes \\S+ to (\\S+)"), Sentences::ofSlowdown),
      new Rule(Pattern.compile("([A-Z]+) of (\\S+) is fast again"),
          match -> "The %s of %s are no longer slow.".formatted(operationsOf(match.group(1)), match.group(2))),
      new Rule(Pattern.compile("clock of (\\S+) runs at ([0-9.]+)"), Sentences::ofClock),
      new Rule(Pattern.compile("disk of (\\S+): .*?max=([\\w.]+).*space=(\\w+).*"), Sentences::ofDisk));

  private Sentences() {}

  private static Rule rule(String event, String sentence) {
    return new Rule(Pattern.compile(event), match -> {
      Object[] parts = new Object[match.groupCount()];
      Arrays.setAll(parts, index -> match.group(index + 1));
      return sentence.formatted(parts);
    });
  }

  static String ofEvent(String text) {
    for (Rule rule : RULES) {
      Matcher match = rule.event().matcher(text);
      if (match.matches()) {
        return rule.sentence().apply(match);
      }
    }
    boolean beginsWithId = text.matches("[a-z]+[0-9].*");
    return (beginsWithId ? text : Character.toUpperCase(text.charAt(0)) + text.substring(1)) + ".";
  }

  private static String ofSlowdown(MatchResult match) {
    return "The %s of %s take up to %d ms.".formatted(operationsOf(match.group(1)), match.group(2),
        Duration.parse(match.group(3)).toMillis());
  }

  private static String operationsOf(String part) {
    return switch (Slowdown.Part.valueOf(part)) {
      case SYNC -> "syncs";
      case LINK -> "messages";
      case APPLY -> "commands";
      case PAUSE -> "pauses";
    };
  }

  private static String ofClock(MatchResult match) {
    String percent = Words.rounded(100 * Double.parseDouble(match.group(2)));
    return "The clock of %s runs at %s %% of the true speed.".formatted(match.group(1), percent);
  }

  private static String ofDisk(MatchResult match) {
    String space = switch (DiskConditions.Space.valueOf(match.group(3))) {
      case ENOUGH -> "has enough space";
      case LITTLE -> "is nearly full";
      case NONE -> "is full";
    };
    return "The disk of %s %s, and a write takes up to %s."
        .formatted(match.group(1), space, Words.time(Duration.parse(match.group(2))));
  }

  static String ofCall(String client, String key, Call call, Outcome outcome) {
    String request = switch (call) {
      case Call.Put(var value) -> "put %s = %s".formatted(key, Words.quoted(value));
      case Call.Get _ -> "get " + key;
      case Call.Append(var suffix) -> "append %s to %s".formatted(Words.quoted(suffix), key);
      case Call.Delete _ -> "delete " + key;
      case Call.Cas(var version, var value) -> "put %s = %s at version %d".formatted(key, Words.quoted(value), version);
    };
    return "%s has asked to %s, and %s.".formatted(client, request, switch (outcome) {
      case Outcome.Written(var version) -> "the key now has version " + version;
      case Outcome.Deleted(var existed) -> existed ? "the key is deleted" : "the key did not exist";
      case Outcome.Found(var value, var version) -> "finds %s at version %d".formatted(Words.quoted(value), version);
      case Outcome.Absent _ -> "the key does not exist";
      case Outcome.VersionDiffers(var version) -> "is refused, because the key has version " + version;
      case Outcome.NotApplied _ -> "the request is not applied";
      case Outcome.Unknown _ -> "the outcome is unknown";
    });
  }
}
