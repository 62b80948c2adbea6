package io.flotilla.cli.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.backup.BadFileException;
import io.flotilla.backup.HeapShare;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The cells of CSV, compared with a library and with a writer, and the limit of a line. */
class CsvLinesTest {
  private static final String LETTERS = "ab \\\"\",,\r\n€";

  @Test
  void anyTextIsReadOrRefusedAsCommonsCsvDoes() throws IOException {
    for (int seed = 0; seed < 5_000; seed++) {
      String text = anyText(new Random(seed), LETTERS, 14);
      Optional<List<List<String>>> expected = byLibrary(text);

      if (expected.isPresent()) {
        assertThat(cellsOf(text, Quotes.DOUBLE)).as("seed " + seed).isEqualTo(expected.get());
      } else {
        assertThatThrownBy(() -> cellsOf(text, Quotes.DOUBLE), "seed " + seed).isInstanceOf(BadFileException.class);
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void anyCellsComeBack(Quotes quotes) throws IOException {
    for (int seed = 0; seed < 1_000; seed++) {
      Random random = new Random(seed);
      String letters = quotes == Quotes.NONE ? "ab \\\"€" : LETTERS;
      List<List<String>> rows =
          Stream.generate(() -> List.of(anyText(random, letters, 5), "x", anyText(random, letters, 5))).limit(3).toList();
      String text = rows.stream().map(row -> row.stream().map(cell -> written(cell, quotes)).collect(Collectors.joining(",")))
          .collect(Collectors.joining("\r\n"));

      assertThat(cellsOf(text, quotes)).as("seed " + seed).isEqualTo(rows);
    }
  }

  @ParameterizedTest
  @CsvSource({"\", '', line 2: a quotation mark is not closed", "\", \", line 2: too long", "'', '', line 2: too long"})
  void aLineBeyondTheLimitIsRefusedWithItsCause(String before, String after, String message) {
    String text = "id,a\nx," + before + "€".repeat(HeapShare.BYTES / 3 + 1) + after;

    assertThatThrownBy(() -> cellsOf(text, Quotes.DOUBLE)).hasMessageStartingWith(message);
  }

  private static String written(String cell, Quotes quotes) {
    return switch (quotes) {
      case DOUBLE -> '"' + cell.replace("\"", "\"\"") + '"';
      case BACKSLASH -> '"' + cell.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
      case NONE -> cell;
    };
  }

  private static String anyText(Random random, String letters, int maxLength) {
    return random.ints(random.nextInt(maxLength + 1), 0, letters.length()).mapToObj(at -> letters.substring(at, at + 1))
        .collect(Collectors.joining());
  }

  private static Optional<List<List<String>>> byLibrary(String text) throws IOException {
    try {
      return Optional.of(CSVFormat.RFC4180.parse(new StringReader(text)).stream().map(CSVRecord::toList)
          .filter(cells -> !cells.stream().allMatch(String::isBlank)).toList());
    } catch (UncheckedIOException _) {
      return Optional.empty();
    }
  }

  private static List<List<String>> cellsOf(String text, Quotes quotes) throws IOException {
    CsvLines lines = new CsvLines(new StringReader(text), ',', false, quotes, 1);
    List<List<String>> all = new ArrayList<>();
    for (Optional<CsvLines.Line> next = lines.next(); next.isPresent(); next = lines.next()) {
      all.add(next.get().cells());
    }
    return all;
  }
}
