package io.flotilla.cli.transfer;

import io.flotilla.backup.BadFileException;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * One way to read the sample of a CSV file: a delimiter and a header, with their score.
 *
 * @param lines the header, and the lines below it
 * @param isProse whether the header's delimiters could be punctuation, as in "Prices, May" and "in 1,000 EUR"
 * @param fitting the number of the file's lines that have the header's cells
 * @param split the number of the file's lines that have at least two cells
 * @param unreadFrom the first line with a wrong quotation mark. From there on, any line may be a row
 */
record CsvReading(char delimiter, List<CsvLines.Line> lines, boolean isProse, long fitting, long split, long unreadFrom) {
  private static final int MAX_TITLE_LINES = 50;
  /** A reading that splits so many times fewer lines has found its delimiter only in some values. */
  private static final int CLEAR_FACTOR = 10;

  /** The readings with this delimiter. If the user has not named the quoting, they use the one that more lines fit. */
  static List<CsvReading> allOf(List<String> sample, char delimiter, Optional<Quotes> quotes, Optional<Long> headerLine)
      throws IOException {
    List<CsvReading> usual = allWith(sample, delimiter, quotes.orElse(Quotes.DOUBLE), headerLine);
    if (quotes.isPresent() || !Quotes.areOptionalWith(delimiter)) {
      return usual;
    }
    List<CsvReading> plain = allWith(sample, delimiter, Quotes.NONE, headerLine).stream()
        .filter(reading -> reading.header().cells().stream().noneMatch(name -> name.contains("\""))).toList();
    return mostFitting(plain) > mostFitting(usual) ? plain : usual;
  }

  private static long mostFitting(List<CsvReading> readings) {
    return readings.stream().mapToLong(CsvReading::fitting).max().orElse(0);
  }

  /** Only a line with one cell, or one in prose, can be a title above the header. */
  private static List<CsvReading> allWith(List<String> sample, char delimiter, Quotes quotes, Optional<Long> headerLine)
      throws IOException {
    long first = headerLine.orElse(1L);
    List<CsvLines.Line> lines = new ArrayList<>();
    long unreadFrom = parse(linesOf(sample, delimiter, quotes, first), first, lines);
    List<CsvReading> readings = new ArrayList<>();
    for (int at = 0; at < Math.min(lines.size(), MAX_TITLE_LINES); at++) {
      CsvLines.Line line = lines.get(at);
      if (headerLine.isPresent() && line.number() != first) {
        break;
      }
      boolean isProse = line.filled() > 1 && isProse(sample.get((int) line.number() - 1), delimiter);
      List<CsvLines.Line> table = lines.subList(at, lines.size());
      boolean hasTwoColumns = line.width() > 1 && line.width() > firstColumnOf(table) + 1;
      if (hasTwoColumns && !(isProse && readings.stream().anyMatch(CsvReading::isProse))) {
        readings.add(scored(delimiter, table, isProse, unreadFrom));
      }
      if (line.filled() > 1 && !isProse) {
        break;
      }
    }
    return readings;
  }

  static CsvLines linesOf(List<String> sample, char delimiter, Quotes quotes, long first) {
    String text = sample.stream().skip(first - 1).collect(Collectors.joining("\n"));
    return new CsvLines(new StringReader(text), delimiter, true, quotes, first);
  }

  /** Adds the lines before the first mistake, and returns the number of that line. */
  private static long parse(CsvLines all, long first, List<CsvLines.Line> lines) throws IOException {
    try {
      for (Optional<CsvLines.Line> next = all.next(); next.isPresent(); next = all.next()) {
        lines.add(next.get());
      }
      return Long.MAX_VALUE;
    } catch (BadFileException _) {
      return lines.isEmpty() ? first : lines.getLast().number() + lines.getLast().height();
    }
  }

  private static boolean isProse(String line, char delimiter) {
    String quoted = Pattern.quote(String.valueOf(delimiter));
    String plain = line.replaceFirst("^[" + quoted + "]+", "").replaceAll("(?<=\\d),(?=\\d)", "");
    return !Pattern.compile(quoted + "(?! |$|" + quoted + ")").matcher(plain).find();
  }

  private static CsvReading scored(char delimiter, List<CsvLines.Line> lines, boolean isProse, long unreadFrom) {
    int width = lines.getFirst().width();
    long fitting = 0;
    long split = 0;
    for (CsvLines.Line line : lines) {
      fitting += line.fits(width) ? line.height() : 0;
      split += line.cells().size() > 1 ? line.height() : 0;
    }
    return new CsvReading(delimiter, lines, isProse, fitting, split, unreadFrom);
  }

  CsvLines.Line header() {
    return lines.getFirst();
  }

  /** The number of empty columns on the left. */
  int firstColumn() {
    return firstColumnOf(lines);
  }

  private static int firstColumnOf(List<CsvLines.Line> lines) {
    return lines.stream().mapToInt(CsvLines.Line::firstFilled).min().orElseThrow();
  }

  /** Whether this reading is clearly the better one. If neither beats the other, the file is ambiguous. */
  boolean beats(CsvReading other) {
    if (delimiter == other.delimiter) {
      return isAbove(other) ? hasHeaderAsRow(other) : hasHeaderAsTitle(other);
    }
    if (fitting >= CLEAR_FACTOR * other.split || outweighsLoneHeader(other)) {
      return true;
    }
    if (isProse) {
      return false;
    }
    if (isAbove(other)) {
      return fitting > other.fitting || other.isProse;
    }
    boolean isWider = !other.isAbove(this) && header().width() > other.header().width();
    if (!other.isProse) {
      return isWider && fitting > other.fitting;
    }
    return hasRows() && (fitting > other.fitting || (isWider && fitting == other.fitting) || !other.splits(header()));
  }

  /** A header without rows is a title, or has its delimiter by chance, unless it splits its line more convincingly. */
  private boolean outweighsLoneHeader(CsvReading other) {
    boolean isConvincing = !isProse && header().width() >= other.header().width();
    return !other.hasRows() && fitting > other.fitting && (other.isAbove(this) || other.isProse || isConvincing);
  }

  private boolean isAbove(CsvReading other) {
    return header().number() < other.header().number();
  }

  private boolean hasHeaderAsRow(CsvReading below) {
    return below.header().width() <= header().width() && CsvValues.inHeader(below.lines).isPresent();
  }

  /** A title is narrower than its table. */
  private boolean hasHeaderAsTitle(CsvReading above) {
    return header().width() > above.header().width() && fitting > above.fitting;
  }

  private boolean hasRows() {
    return split > header().height() || unreadFrom < Long.MAX_VALUE;
  }

  private boolean splits(CsvLines.Line other) {
    long number = other.number();
    return number >= unreadFrom || lines.stream()
        .anyMatch(line -> line.cells().size() > 1 && line.number() <= number && number < line.number() + line.height());
  }
}
