package io.flotilla.cli.transfer;

import io.flotilla.backup.BadFileException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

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

  /** How far a reading gets. */
  private enum Outcome {
    /** It stops at a line that cannot be read, such as one with a wrong quotation mark. */
    BROKEN,
    /** Some line does not have the header's cells. */
    UNEVEN,
    FITS
  }

  /**
   * One reading of the file. A broken one has the evidence of the lines before its mistake.
   *
   * @param place the first line with the strongest evidence
   */
  private record Trial(Quotes quotes, Outcome outcome, Evidence evidence, String place) {
    boolean isConclusive() {
      return outcome == Outcome.FITS && (evidence == Evidence.NO_QUOTES || evidence == Evidence.QUOTING);
    }

    void throwIfPossible() throws BadFileException {
      if (outcome != Outcome.BROKEN && evidence.compareTo(Evidence.STRAY_QUOTES) > 0) {
        throw new BadFileException(place, "the quotation marks may enclose a cell, or be a part of its text; choose %s, or %s"
            .formatted(quotes.option(), Quotes.NONE.option()));
      }
    }
  }

  private final Source file;
  private final char delimiter;

  QuoteChoice(Source file, char delimiter) {
    this.file = file;
    this.delimiter = delimiter;
  }

  /**
   * Refuses a file that has two readings. If it has none, the likeliest one is returned, and reports the mistake. A file that shows
   * quoting before its mistake is damaged. Otherwise a truncated file would be imported with all its quotation marks.
   */
  Quotes choose() throws IOException {
    Trial usual = trial(Quotes.DOUBLE);
    if (usual.isConclusive() || trial(Quotes.NONE).outcome != Outcome.FITS) {
      return Quotes.DOUBLE;
    }
    usual.throwIfPossible();
    Trial escaped = trial(Quotes.BACKSLASH);
    escaped.throwIfPossible();
    return Stream.of(usual, escaped).filter(trial -> trial.evidence == Evidence.QUOTING).map(Trial::quotes).findFirst().orElse(Quotes.NONE);
  }

  private Trial trial(Quotes quotes) throws IOException {
    CsvLines lines = file.linesWith(quotes);
    Outcome outcome = Outcome.FITS;
    Evidence strongest = Evidence.NO_QUOTES;
    String place = "";
    try {
      CsvLines.Line header = lines.next().orElseThrow();
      strongest = header.enclosedCells().isEmpty() ? Evidence.NO_QUOTES : Evidence.QUOTING;
      place = header.place();
      int width = header.width();
      for (Optional<CsvLines.Line> next = lines.next(); next.isPresent(); next = lines.next()) {
        if (!next.get().fits(width)) {
          outcome = Outcome.UNEVEN;
        }
        Evidence evidence = evidenceOf(next.get());
        if (evidence.compareTo(strongest) > 0) {
          strongest = evidence;
          place = next.get().place();
        }
      }
    } catch (BadFileException _) {
      outcome = Outcome.BROKEN;
    }
    return new Trial(quotes, outcome, strongest, place);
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
