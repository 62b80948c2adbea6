package io.flotilla.cli.transfer;

import io.flotilla.backup.BadFileException;
import io.flotilla.backup.HeapShare;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The lines of a CSV file that have any text. A line may span several in the file, if a cell has line breaks. Commons CSV
 * cannot limit a line, so one stray quotation mark would make it read the rest of the file into the heap.
 */
final class CsvLines {
  private static final int MAX_CELLS = 100_000;
  private static final int BUFFER_CHARS = 8 << 10;
  private static final int END = -1;

  /** {@code number} is that of its first line in the file, and {@code height} counts its lines there. */
  record Line(long number, long height, List<String> cells, List<String> enclosedCells) {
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

    boolean fits(int headerWidth) {
      return cells.size() >= headerWidth && width() <= headerWidth;
    }
  }

  private final Reader text;
  private final char delimiter;
  private final boolean isSpaced;
  private final Quotes quotes;
  private final char[] buffer = new char[BUFFER_CHARS];
  private int position;
  private int end;
  private int previous;
  /** The line of the file that the next character is in. */
  private long number;
  private long firstNumber;
  /** The size of the open line's cells in UTF-8. */
  private long lineBytes;

  /** With {@code isSpaced}, spaces around the delimiters are not a part of the cells. */
  CsvLines(Reader text, char delimiter, boolean isSpaced, Quotes quotes, long firstLine) {
    this.text = text;
    this.delimiter = delimiter;
    this.isSpaced = isSpaced;
    this.quotes = quotes;
    this.number = firstLine;
  }

  Optional<Line> next() throws IOException {
    while (peek() != END) {
      Line line = readLine();
      if (line.filled() > 0) {
        return Optional.of(line);
      }
    }
    return Optional.empty();
  }

  private Line readLine() throws IOException {
    firstNumber = number;
    lineBytes = 0;
    List<String> cells = new ArrayList<>();
    List<String> enclosed = new ArrayList<>();
    do {
      if (cells.size() == MAX_CELLS) {
        throw refused(String.format(Locale.ROOT, "too wide: must have at most %,d cells", MAX_CELLS));
      }
      if (isSpaced) {
        skipSpaces();
      }
      if (quotes != Quotes.NONE && skip('"')) {
        cells.add(readEnclosed());
        enclosed.add(cells.getLast());
      } else {
        cells.add(readPlain());
      }
    } while (skip(delimiter));
    long height = number - firstNumber + 1;
    skip('\r');
    skip('\n');
    return new Line(firstNumber, height, cells, enclosed);
  }

  private String readPlain() throws IOException {
    StringBuilder cell = new StringBuilder();
    while (!isAtEndOfCell()) {
      append(cell, take());
      throwIfTooLong();
    }
    return isSpaced ? cell.toString().stripTrailing() : cell.toString();
  }

  /** Looks for the end even of a cell that is too long, because the likelier cause is a stray quotation mark. */
  private String readEnclosed() throws IOException {
    StringBuilder cell = new StringBuilder();
    while (true) {
      if (peek() == END) {
        throw wrongQuote();
      }
      char next = take();
      if (next == '"' && !(quotes == Quotes.DOUBLE && skip('"'))) {
        break;
      }
      boolean isEscape = quotes == Quotes.BACKSLASH && next == '\\' && (peek() == '"' || peek() == '\\');
      append(cell, isEscape ? take() : next);
    }
    skipSpaces();
    if (!isAtEndOfCell()) {
      throw wrongQuote();
    }
    throwIfTooLong();
    return cell.toString();
  }

  private void append(StringBuilder cell, char next) {
    lineBytes += utf8BytesOf(next);
    if (lineBytes <= HeapShare.BYTES) {
      cell.append(next);
    }
  }

  private static int utf8BytesOf(char next) {
    if (next < 0x80) {
      return 1;
    }
    return next < 0x800 || Character.isSurrogate(next) ? 2 : 3;
  }

  private void throwIfTooLong() throws BadFileException {
    if (lineBytes > HeapShare.BYTES) {
      throw refused(HeapShare.excess());
    }
  }

  private void skipSpaces() throws IOException {
    while (!isAtEndOfCell() && Character.isWhitespace(peek())) {
      take();
    }
  }

  private boolean isAtEndOfCell() throws IOException {
    int next = peek();
    return next == END || next == delimiter || next == '\n' || next == '\r';
  }

  private boolean skip(char expected) throws IOException {
    boolean isNext = peek() == expected;
    if (isNext) {
      take();
    }
    return isNext;
  }

  /** Call it only after {@link #peek} has shown a character. */
  private char take() {
    char next = buffer[position++];
    number += next == '\r' || (next == '\n' && previous != '\r') ? 1 : 0;
    previous = next;
    return next;
  }

  private int peek() throws IOException {
    if (position == end) {
      end = Math.max(0, text.read(buffer));
      position = 0;
    }
    return position < end ? buffer[position] : END;
  }

  private BadFileException wrongQuote() {
    return refused("a quotation mark is not closed, or text follows it. Within quotes, write it %s, or see --quotes"
        .formatted(quotes == Quotes.DOUBLE ? "twice" : "after a backslash"));
  }

  private BadFileException refused(String reason) {
    return new BadFileException("line " + firstNumber, reason);
  }
}
