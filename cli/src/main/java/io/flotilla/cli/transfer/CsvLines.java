package io.flotilla.cli.transfer;

import io.flotilla.backup.BadFileException;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.commons.csv.CSVException;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;

/** The lines of a CSV file that have any text. A line may span several in the file, if a cell has line breaks. */
final class CsvLines {
  /** {@code number} is that of its first line in the file, and {@code height} counts its lines there. */
  record Line(long number, long height, List<String> cells) {
    String place() {
      return "line " + number;
    }

    long filled() {
      return cells.stream().filter(cell -> !cell.isBlank()).count();
    }

    int firstFilled() {
      return IntStream.range(0, cells.size()).filter(at -> !cells.get(at).isBlank()).findFirst().orElseThrow();
    }

    /** The number of cells up to the last one with text. */
    int width() {
      return (int) cells.reversed().stream().dropWhile(String::isBlank).count();
    }
  }

  private final long firstLine;
  private final CSVParser parser;
  private final Iterator<CSVRecord> records;

  /** With {@code isSpaced}, spaces around the delimiters are not a part of the cells. */
  CsvLines(Reader text, char delimiter, boolean isSpaced, long firstLine) throws IOException {
    this.firstLine = firstLine;
    parser = CSVFormat.RFC4180.builder().setDelimiter(delimiter).setIgnoreSurroundingSpaces(isSpaced).get().parse(text);
    records = parser.iterator();
  }

  Optional<Line> next() throws IOException {
    while (true) {
      long number = parser.getCurrentLineNumber() + firstLine;
      try {
        if (!records.hasNext()) {
          return Optional.empty();
        }
      } catch (UncheckedIOException failure) {
        throw failure.getCause() instanceof CSVException ? new BadFileException("line " + number,
            "a quotation mark is not closed, or text follows it. Within quotes, write it twice") : failure.getCause();
      }
      Line line = new Line(number, Math.max(1, parser.getCurrentLineNumber() + firstLine - number), records.next().toList());
      if (line.filled() > 0) {
        return Optional.of(line);
      }
    }
  }
}
