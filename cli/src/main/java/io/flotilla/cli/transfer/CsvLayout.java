package io.flotilla.cli.transfer;

import io.flotilla.backup.BadFileException;
import io.flotilla.backup.Fields;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How a CSV file is written, as its first lines show. {@code headerLine} is the number of the line with the columns'
 * names.
 */
record CsvLayout(char delimiter, long headerLine, boolean isSpaced) {
  static final int SAMPLE_CHARS = 256 << 10;

  private static final String DELIMITERS = ",;\t|";
  private static final int SAMPLE_LINES = 50;

  /** Excel reads and writes this first line. */
  private static final Pattern HINT = Pattern.compile("\"?sep=(.)\"?[\r\n]");

  /** {@code fits} if all lines of the sample have as many cells as the header. */
  private record Guess(CsvLayout layout, int columns, boolean fits) {}

  /** Lines with at most one cell above the header are a title. */
  static CsvLayout of(String sample, Optional<Character> delimiter, Optional<Long> headerLine) throws IOException {
    Matcher hint = HINT.matcher(sample);
    Optional<Character> known =
        delimiter.or(() -> Optional.of(hint).filter(Matcher::lookingAt).map(found -> found.group(1).charAt(0)));
    List<Guess> guesses = new ArrayList<>();
    for (char candidate : known.map(String::valueOf).orElse(DELIMITERS).toCharArray()) {
      guess(sample, candidate, headerLine).ifPresent(guesses::add);
    }
    guesses.sort(Comparator.comparing((Guess guess) -> !guess.fits).thenComparingLong(guess -> guess.fits ? guess.layout.headerLine : 0)
        .thenComparingInt(guess -> -guess.columns));
    if (guesses.isEmpty()) {
      throw new BadFileException("line " + headerLine.orElse(1L),
          "found no header with at least two columns, between which stand "
          + known.map(given -> Fields.quoted(given.toString())).orElse("commas, semicolons, tabs or bars"));
    }
    CsvLayout best = guesses.getFirst().layout;
    if (guesses.size() > 1 && guesses.get(1).fits && guesses.get(1).layout.headerLine == best.headerLine) {
      throw new BadFileException("line " + best.headerLine, "both %s and %s could be the delimiter; name it with --delimiter"
          .formatted(Fields.quoted(String.valueOf(best.delimiter)),
              Fields.quoted(String.valueOf(guesses.get(1).layout.delimiter))));
    }
    return best;
  }

  private static Optional<Guess> guess(String sample, char delimiter, Optional<Long> headerLine) throws IOException {
    List<CsvLines.Line> lines = linesOf(sample, delimiter).stream()
        .dropWhile(line -> headerLine.map(number -> line.number() < number).orElse(line.filled() < 2)).toList();
    if (lines.isEmpty() || lines.getFirst().filled() < 2 || headerLine.filter(number -> number != lines.getFirst().number()).isPresent()) {
      return Optional.empty();
    }
    List<String> names = lines.getFirst().cells();
    boolean isSpaced = new CsvLayout(delimiter, lines.getFirst().number(), false).hasSpacesInHeader(sample);
    return Optional.of(new Guess(new CsvLayout(delimiter, lines.getFirst().number(), isSpaced), names.size(),
        lines.stream().allMatch(line -> line.cells().size() == names.size())));
  }

  /** Otherwise spaces are a part of the values, because spreadsheets do not quote those. */
  private boolean hasSpacesInHeader(String sample) {
    String header = sample.lines().skip(headerLine - 1).findFirst().orElse("");
    return header.contains(delimiter + " ")
        && !Pattern.compile(Pattern.quote(String.valueOf(delimiter)) + "[^ ]").matcher(header).find();
  }

  /** Those before the first mistake. The last line of a full sample may be cut off. */
  private static List<CsvLines.Line> linesOf(String sample, char delimiter) throws IOException {
    List<CsvLines.Line> lines = new ArrayList<>();
    CsvLines all = new CsvLines(new StringReader(sample), delimiter, true, 1);
    try {
      for (Optional<CsvLines.Line> next = all.next(); next.isPresent() && lines.size() < SAMPLE_LINES; next = all.next()) {
        lines.add(next.get());
      }
    } catch (BadFileException _) {
      // The import reports it, if this is the delimiter.
    }
    return sample.length() == SAMPLE_CHARS && lines.size() > 1 ? lines.subList(0, lines.size() - 1) : lines;
  }
}
