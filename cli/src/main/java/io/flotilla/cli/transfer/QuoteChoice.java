package io.flotilla.cli.transfer;

import io.flotilla.backup.BadFileException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Finds out whether the quotation marks of a file enclose cells, or are text. Any line may decide that, so it reads all. */
final class QuoteChoice {
  /** The first and the last line of a cell, and a whole one between them. */
  private static final int LINES_AROUND_A_ROW = 3;

  /** Reads the file again, from its header. */
  interface Source {
    CsvLines linesWith(Quotes quotes) throws IOException;
  }

  /** What the enclosed cells of a line show, the weakest first. */
  private enum Evidence {
    NO_QUOTES,
    /** Each cell lies around a whole line. */
    STRAY_QUOTES,
    /** Such as "Hello.", which may be meant with or without its quotation marks. */
    NEEDLESS_QUOTES,
    /** A name is enclosed, or a cell that has the delimiter or a quotation mark. */
    QUOTING
  }

  /**
   * A reading without a wrong quotation mark.
   *
   * @param fits whether each line has the header's cells
   * @param place the first line with the strongest evidence
   */
  private record Trial(boolean fits, Evidence evidence, String place) {
    boolean isConclusive() {
      return fits && (evidence == Evidence.NO_QUOTES || evidence == Evidence.QUOTING);
    }
  }

  private final Source file;
  private final char delimiter;

  QuoteChoice(Source file, char delimiter) {
    this.file = file;
    this.delimiter = delimiter;
  }

  /** Refuses a file that has two readings. If it has none, the usual one is returned, and reports the mistake. */
  Quotes choose() throws IOException {
    Optional<Trial> usual = trial(Quotes.DOUBLE);
    if (usual.filter(Trial::isConclusive).isPresent() || trial(Quotes.NONE).filter(Trial::fits).isEmpty()) {
      return Quotes.DOUBLE;
    }
    throwIfPossible(usual, Quotes.DOUBLE);
    throwIfPossible(trial(Quotes.BACKSLASH), Quotes.BACKSLASH);
    return Quotes.NONE;
  }

  private static void throwIfPossible(Optional<Trial> trial, Quotes quotes) throws BadFileException {
    if (trial.isPresent() && trial.get().evidence.compareTo(Evidence.STRAY_QUOTES) > 0) {
      throw new BadFileException(trial.get().place, "the quotation marks may enclose a cell, or be a part of its text; choose %s, or %s"
          .formatted(quotes.option(), Quotes.NONE.option()));
    }
  }

  private Optional<Trial> trial(Quotes quotes) throws IOException {
    CsvLines lines = file.linesWith(quotes);
    try {
      CsvLines.Line header = lines.next().orElseThrow();
      Evidence strongest = header.enclosedCells().isEmpty() ? Evidence.NO_QUOTES : Evidence.QUOTING;
      String place = header.place();
      int width = header.width();
      boolean fits = true;
      for (Optional<CsvLines.Line> next = lines.next(); next.isPresent(); next = lines.next()) {
        fits &= next.get().fits(width);
        Evidence evidence = evidenceOf(next.get());
        if (evidence.compareTo(strongest) > 0) {
          strongest = evidence;
          place = next.get().place();
        }
      }
      return Optional.of(new Trial(fits, strongest, place));
    } catch (BadFileException _) {
      return Optional.empty();
    }
  }

  private Evidence evidenceOf(CsvLines.Line line) {
    List<String> enclosed = line.enclosedCells();
    if (enclosed.isEmpty()) {
      return Evidence.NO_QUOTES;
    }
    if (line.height() == 1 && enclosed.stream().anyMatch(cell -> cell.indexOf(delimiter) >= 0 || cell.indexOf('"') >= 0)) {
      return Evidence.QUOTING;
    }
    return enclosed.stream().allMatch(QuoteChoice::swallowsARow) ? Evidence.STRAY_QUOTES : Evidence.NEEDLESS_QUOTES;
  }

  /** If each line of the file is a complete row, such a cell lies between two stray quotation marks. */
  private static boolean swallowsARow(String cell) {
    return cell.indexOf('"') < 0 && cell.lines().filter(line -> !line.isBlank()).count() >= LINES_AROUND_A_ROW;
  }
}
