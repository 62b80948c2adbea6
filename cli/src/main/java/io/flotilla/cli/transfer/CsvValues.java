package io.flotilla.cli.transfer;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Tells a line of data from a header, by its numbers and dates. A line with only text could be either. */
final class CsvValues {
  private static final int MIN_SERIES = 3;
  private static final Pattern NUMBER = Pattern.compile("[-+\u2212(]?\\p{Sc}?\\h?[.,]?\\d[\\d.,'\\h]*+(?:[eE][-+]?\\d+)?[%)\\p{Sc}]?");
  private static final Pattern YEAR = Pattern.compile("(?:1[89]|2[01])\\d\\d");
  private static final Pattern DATE =
      Pattern.compile("(?:\\d{1,4}[-/.]\\d{1,2}[-/.]\\d{1,4}|\\d{4}-\\d\\d|\\d{1,2}:\\d\\d)(?:[T :][\\d:.+ZAPM -]*)?");

  /** A time is a year, a date or a time of day. */
  private enum Kind { TEXT, NUMBER, TIME }

  private CsvValues() {}

  /** Returns a cell of the first line that looks like a value, and not like the name of its column. */
  static Optional<String> inHeader(List<CsvLines.Line> lines) {
    List<String> names = lines.getFirst().cells().stream().map(String::strip).toList();
    List<Integer> all = IntStream.range(0, names.size()).boxed().toList();
    List<String> numbers = names.stream().filter(name -> kindOf(name) == Kind.NUMBER).toList();
    if (!numbers.isEmpty() && !isSeries(numbers)) {
      return Optional.of(numbers.getFirst());
    }
    // Statistics have years as names. One alone may be any number, unless another column shows that this is the header.
    List<Integer> times = all.stream().filter(at -> kindOf(names.get(at)) == Kind.TIME).toList();
    boolean mayBeNames = times.size() > 1 || all.stream().anyMatch(at -> isNameAboveNumbers(lines, at));
    return times.stream().filter(at -> !mayBeNames || isAboveTimes(lines, at)).map(names::get).findFirst();
  }

  /** Columns may be numbered from 0 or 1, as pandas does it. */
  private static boolean isSeries(List<String> numbers) {
    int first = numbers.getFirst().equals("0") ? 0 : 1;
    return numbers.size() >= MIN_SERIES
        && numbers.equals(IntStream.range(first, first + numbers.size()).mapToObj(Integer::toString).toList());
  }

  private static boolean isNameAboveNumbers(List<CsvLines.Line> lines, int column) {
    String name = lines.getFirst().cells().get(column).strip();
    List<Kind> below = kindsBelow(lines, column);
    return !name.isEmpty() && kindOf(name) == Kind.TEXT && !below.isEmpty() && !below.contains(Kind.TEXT);
  }

  /** Some numbers look like years by chance. */
  private static boolean isAboveTimes(List<CsvLines.Line> lines, int column) {
    List<Kind> below = kindsBelow(lines, column);
    return 2 * below.stream().filter(Kind.TIME::equals).count() > below.size();
  }

  private static List<Kind> kindsBelow(List<CsvLines.Line> lines, int column) {
    return lines.stream().skip(1).filter(line -> column < line.cells().size())
        .map(line -> line.cells().get(column).strip()).filter(cell -> !cell.isEmpty()).map(CsvValues::kindOf).toList();
  }

  private static Kind kindOf(String cell) {
    if (YEAR.matcher(cell).matches() || DATE.matcher(cell).matches()) {
      return Kind.TIME;
    }
    return NUMBER.matcher(cell).matches() ? Kind.NUMBER : Kind.TEXT;
  }
}
