package io.flotilla.scenarios.compatibility;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A committed list to which lines are only added. A line is {@code LEVEL SUBJECT} or {@code LEVEL SUBJECT = SAMPLE}. */
final class Ledger {
  private static final String APPEND = "compatibility.append";
  private static final Pattern LINE = Pattern.compile("([1-9][0-9]{0,3}) (.+?)(?: = (.+))?");

  /** One entry. {@code level} introduced it, and {@code sample} may be empty. */
  record Line(int level, String subject, String sample) {
    /** A line of the level that is not released yet. */
    static Line unreleased(String subject, String sample) {
      return new Line(Levels.OPEN, subject, sample);
    }

    boolean isReleased() {
      return level < Levels.OPEN;
    }

    @Override
    public String toString() {
      return level + " " + subject + (sample.isEmpty() ? "" : " = " + sample);
    }
  }

  private final Path file;
  private final Map<String, Line> bySubject = new LinkedHashMap<>();
  private final List<String> violations = new ArrayList<>();

  Ledger(Path file) throws IOException {
    this.file = file;
    for (String text : Files.readAllLines(file)) {
      if (!text.isBlank() && !text.startsWith("#")) {
        Line line = parse(text);
        if (bySubject.put(line.subject(), line) != null) {
          throw new AssertionError("%s lists '%s' twice: delete the later line".formatted(file, line.subject()));
        }
      }
    }
  }

  private Line parse(String text) {
    Matcher parts = LINE.matcher(text);
    if (!parts.matches() || Integer.parseInt(parts.group(1)) > Levels.OPEN) {
      throw new AssertionError("%s: '%s' must begin with a level from 1 to %d".formatted(file, text, Levels.OPEN));
    }
    return new Line(Integer.parseInt(parts.group(1)), parts.group(2), parts.group(3) == null ? "" : parts.group(3));
  }

  List<Line> lines() {
    return List.copyOf(bySubject.values());
  }

  Optional<Line> find(String subject) {
    return Optional.ofNullable(bySubject.get(subject));
  }

  /** Notes that a line no longer holds. The advice is shown only if the line is released. */
  void broken(Line line, String finding, String advice) {
    String remedy = line.isReleased() ? advice
        : "Level %d is not released, so it may still change: delete this line, and add the new one."
            .formatted(line.level());
    violations.add("level %d has: %s%n  %s%n  %s".formatted(line.level(), line.subject(), finding, remedy));
  }

  /** Notes an addition that would break what is released. */
  void forbidden(String subject, String advice) {
    violations.add("new: %s%n  %s".formatted(subject, advice));
  }

  /**
   * Fails with all noted violations. If there are none, it fails with the missing lines, or appends them if
   * {@code -Dcompatibility.append} is given.
   *
   * @param consequence what the author of a new line must know
   */
  void verify(List<Line> missing, String consequence) throws IOException {
    if (!violations.isEmpty()) {
      throw new AssertionError("The code contradicts %s.%n%n%s%n".formatted(file, String.join("\n\n", violations)));
    }
    if (missing.isEmpty()) {
      return;
    }
    String text = missing.stream().map(line -> line + "\n").collect(joining());
    if (System.getProperty(APPEND) == null) {
      throw new AssertionError("%s lacks these lines. %s%nAdd them at its end, or run this test with -D%s.%n%n%s"
          .formatted(file, consequence, APPEND, text));
    }
    Files.writeString(file, Files.readString(file).endsWith("\n") ? text : "\n" + text, StandardOpenOption.APPEND);
  }
}
