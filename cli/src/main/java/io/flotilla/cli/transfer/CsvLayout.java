package io.flotilla.cli.transfer;

import io.flotilla.backup.BadFileException;
import io.flotilla.backup.Fields;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * How a CSV file is written, as its first lines show.
 *
 * @param headerLine the number of the line with the columns' names
 * @param firstColumn the number of empty columns on the left
 */
record CsvLayout(char delimiter, long headerLine, int firstColumn, boolean isSpaced) {
  private static final String DELIMITERS = ",;\t|";
  private static final int MAX_NAMED_READINGS = 3;
  private static final Comparator<CsvReading> LIKELIEST_FIRST =
      Comparator.comparing(CsvReading::isProse).thenComparingLong(reading -> -reading.fitting());

  /** Excel reads and writes this first line. */
  private static final Pattern HINT = Pattern.compile("\"?sep=([^\"\r\n])\"?[\r\n]");

  /** Compares each pair of a delimiter and a header, and refuses the file unless one beats all others. */
  static CsvLayout of(String sample, Optional<Character> delimiter, Optional<Quotes> quotes, Optional<Long> headerLine)
      throws IOException {
    Matcher hint = HINT.matcher(sample);
    Optional<Character> known = delimiter.isEmpty() && hint.lookingAt() ? Optional.of(hint.group(1).charAt(0)) : delimiter;
    List<String> lines = sample.lines().toList();
    List<CsvReading> readings = new ArrayList<>();
    char[] candidates = known.map(String::valueOf).orElse(DELIMITERS).toCharArray();
    for (char candidate : candidates) {
      readings.addAll(CsvReading.allOf(lines, candidate, quotes, headerLine));
    }
    if (readings.isEmpty()) {
      for (char candidate : candidates) { // A first line that cannot be read has a more exact message.
        var _ = CsvReading.linesOf(lines, candidate, quotes.orElse(Quotes.DOUBLE), headerLine.orElse(1L)).next();
      }
      throw new BadFileException("line " + headerLine.orElse(1L),
          "found no header with at least two columns between %s; see --delimiter and --header-line"
              .formatted(known.map(CsvLayout::nameOf).orElse("commas, semicolons, tabs or bars")));
    }
    List<CsvReading> left = undefeated(readings);
    CsvReading best = left.getFirst();
    if (headerLine.isEmpty() && left.stream().allMatch(reading -> valueInHeader(reading, known.isPresent()).isPresent())) {
      throw new BadFileException(best.header().place(),
          "%s looks like a value, and not like a column's name. Add a header, or confirm this one with %s"
              .formatted(Fields.quoted(valueInHeader(best, known.isPresent()).orElseThrow()), optionsOf(best)));
    }
    if (left.size() > 1) {
      throw new BadFileException(best.header().place(), "the file can be read in several ways; choose "
          + left.stream().limit(MAX_NAMED_READINGS).map(CsvLayout::optionsOf).collect(Collectors.joining(", or ")));
    }
    long header = best.header().number();
    return new CsvLayout(best.delimiter(), header, best.firstColumn(),
        isSpaced(lines.get((int) header - 1), best.delimiter()));
  }

  /** As the value of {@code --delimiter}. */
  static String nameOf(char delimiter) {
    return delimiter == '\t' ? "tab" : Fields.quoted(String.valueOf(delimiter));
  }

  /** The one reading that beats all others. Otherwise, those between which the user must choose, the likeliest first. */
  private static List<CsvReading> undefeated(List<CsvReading> readings) {
    List<CsvReading> rivals = readings.stream().filter(reading -> readings.stream()
        .noneMatch(other -> other.delimiter() == reading.delimiter() && other.beats(reading))).sorted(LIKELIEST_FIRST).toList();
    List<CsvReading> unbeaten = rivals.stream().filter(reading -> rivals.stream().noneMatch(other -> other.beats(reading))).toList();
    return rivals.stream().filter(reading -> unbeaten.stream().noneMatch(other -> other.beats(reading))).toList();
  }

  private static Optional<String> valueInHeader(CsvReading reading, boolean isDelimiterKnown) {
    Optional<String> value = CsvValues.inHeader(reading.lines());
    // Below a title, "Smith, John" is more likely a value of a file with one column.
    if (value.isEmpty() && reading.isProse() && reading.header().number() > 1 && !isDelimiterKnown) {
      return Optional.of(String.join(reading.delimiter() + " ", reading.header().cells()));
    }
    return value;
  }

  private static String optionsOf(CsvReading reading) {
    return "--delimiter %s --header-line %s".formatted(nameOf(reading.delimiter()), reading.header().number());
  }

  /** Otherwise spaces are a part of the values, because spreadsheets do not quote those. */
  private static boolean isSpaced(String header, char delimiter) {
    return header.contains(delimiter + " ")
        && !Pattern.compile(Pattern.quote(String.valueOf(delimiter)) + "[^ ]").matcher(header).find();
  }
}
