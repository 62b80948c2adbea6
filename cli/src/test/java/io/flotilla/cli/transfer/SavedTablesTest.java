package io.flotilla.cli.transfer;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.backup.BadFileException;
import io.flotilla.backup.Content;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Saves random tables in the ways that people do. An import must give that table or refuse a line, and never give another
 * table. {@code -Dcsv.seeds=N} plays more seeds.
 */
class SavedTablesTest {
  private static final int SEEDS = Integer.getInteger("csv.seeds", 3_000);

  @Test
  void aFileGivesItsTableOrIsRefusedWithALine() throws IOException {
    int sound = 0;
    int read = 0;
    for (int seed = 0; seed < SEEDS; seed++) {
      SavedTable saved = new SavedTable(seed);
      sound += saved.isSound ? 1 : 0;
      try {
        assertThat(read(saved, Optional.empty(), Optional.empty())).as(saved::toString).isEqualTo(saved.cells);
        read += saved.isSound ? 1 : 0;
      } catch (BadFileException refusal) {
        assertThat(refusal).as(saved::toString).hasMessageMatching("(?s)line \\d+: .*");
      }
    }
    assertThat(read).as("refusing every file is no solution").isGreaterThan(sound * 9 / 10);
  }

  @Test
  void withTheOptionsEachSoundFileIsRead() throws IOException {
    for (int seed = 0; seed < SEEDS; seed++) {
      SavedTable saved = new SavedTable(seed);
      if (saved.isSound) {
        assertThat(read(saved, Optional.of(saved.delimiter), Optional.of(saved.headerLine))).as(saved::toString)
            .isEqualTo(saved.cells);
      }
    }
  }

  private static Map<List<String>, String> read(SavedTable saved, Optional<Character> delimiter, Optional<Long> headerLine)
      throws IOException {
    Map<List<String>, String> cells = new HashMap<>();
    TableRow.Sink sink = row -> {
      for (Cell cell : row.cells()) {
        cells.put(List.of(row.row(), cell.column()), new String(cell.value(), UTF_8));
      }
    };
    try (Content content = Content.of(new ByteArrayInputStream(saved.bytes))) {
      new CsvRows(new TableColumns(new TreeSet<>(Set.of("f")), Optional.empty()), new RowNames(Optional.empty(), false, ""),
          delimiter, Optional.empty(), headerLine).read(new TextLines(content, UTF_8), sink, _ -> {});
    }
    return cells;
  }

  /** A table and its file. No file has two tables that are equally likely, such as one of text alone without a header. */
  private static final class SavedTable {
    private static final List<String> NAMES = List.of("name", "stock", "price, net", "Start (hh:mm)", "a|b", "size; cm", "Größe");
    private static final List<String> TITLES = List.of("Parts", "Prices, May", "in 1,000 EUR", "Stock; all sites", "# a | b");
    private static final List<String> FOOTERS = List.of("End", "Source: Doe, J", "Draft; do not copy", "1,250 rows");
    private static final List<List<String>> TEXTS = List.of(List.of("red", "blue", "Öl"), List.of("Doe, J", "Roe, K"),
        List.of("x;y", "u;v"), List.of("x|y", "u|v", "w"), List.of("24\" wide", "one\ntwo, three", "a\tb"));
    private static final List<List<String>> NUMBERS = List.of(List.of("40", "75", "-5", "1999"), List.of("0,25", "12,5"),
        List.of("1.5", "1,250.75"), List.of("2024-05-01", "2024-06-30"), List.of("08:30", "17:00"));

    private final int seed;
    private final Random random;
    private final char delimiter;
    private final boolean quotesAll;
    private final String margin;
    private final List<String> lines = new ArrayList<>();
    private final Map<List<String>, String> cells = new HashMap<>();
    private final long headerLine;
    private final byte[] bytes;
    /** Whether the file has its header, and all lines below it have their cells. */
    private boolean isSound = true;

    SavedTable(int seed) {
      this.seed = seed;
      random = new Random(new Random(seed).nextLong());
      delimiter = any(List.of(',', ',', ';', ';', '\t', '|'));
      quotesAll = oneIn(6);
      margin = oneIn(12) ? String.valueOf(delimiter) : "";
      List<List<String>> table = randomTable();
      int width = table.getFirst().size();
      if (oneIn(10)) {
        lines.add("sep=" + delimiter);
      }
      for (int title = oneIn(3) ? 1 + random.nextInt(2) : 0; title > 0; title--) {
        addNote(any(TITLES), width, isSound);
      }
      headerLine = lines.size() + 1L;
      addTable(table);
      for (int footer = oneIn(5) ? 1 + random.nextInt(2) : 0; footer > 0; footer--) {
        isSound &= addNote(any(FOOTERS), width, false);
      }
      String end = any(List.of("\n", "\r\n", "\r"));
      String text = String.join(end, lines) + (oneIn(4) ? "" : end);
      bytes = oneIn(10) ? text.getBytes(UTF_16) : ((oneIn(5) ? "\ufeff" : "") + text).getBytes(UTF_8);
    }

    private List<List<String>> randomTable() {
      List<String> header = new ArrayList<>(List.of(oneIn(5) ? "" : "id"));
      List<List<String>> values = new ArrayList<>();
      for (int at = random.nextInt(NAMES.size()), left = 1 + random.nextInt(3); left > 0; left--) {
        header.add(NAMES.get((at + left) % NAMES.size()));
        values.add(any(oneIn(2) ? TEXTS : NUMBERS));
      }
      List<List<String>> table = new ArrayList<>(List.of(header));
      String keyPrefix = any(List.of("", "part"));
      for (int number = 1, last = any(List.of(1, 2, 3, 5, 30)); number <= last; number++) {
        List<String> row = new ArrayList<>(List.of(keyPrefix + (number + 10)));
        values.forEach(choices -> row.add(oneIn(8) ? "" : any(choices)));
        for (int at = 1; at < row.size(); at++) {
          if (!row.get(at).isEmpty()) {
            cells.put(List.of(row.getFirst(), "f:" + header.get(at)), row.get(at));
          }
        }
        table.add(row);
      }
      if (keyPrefix.isEmpty() && oneIn(10)) {
        table.removeFirst();
        isSound = false;
      }
      return table;
    }

    private void addTable(List<List<String>> table) {
      String trailing = oneIn(5) ? String.valueOf(delimiter) : "";
      boolean hasShortRows = oneIn(8);
      for (int at = 0; at < table.size(); at++) {
        List<String> row = new ArrayList<>(table.get(at));
        while (hasShortRows && row.getLast().isEmpty()) {
          row.removeLast();
          isSound = false;
        }
        lines.add(margin + row.stream().map(this::quoted).collect(Collectors.joining(String.valueOf(delimiter)))
            + (at == 0 && oneIn(2) ? "" : trailing));
        maybeAddBlankLine();
      }
    }

    /** Returns whether the note is padded to the table's width, as a spreadsheet does it. A person types it as it is. */
    private boolean addNote(String text, int width, boolean isAboveHeader) {
      boolean isPadded = oneIn(2);
      // Anywhere else, a note with the delimiter is a header or a row like any other.
      String typed = isAboveHeader ? text : quoted(text);
      lines.add(margin + (isPadded ? quoted(text) + String.valueOf(delimiter).repeat(width - 1) : typed));
      maybeAddBlankLine();
      return isPadded;
    }

    private void maybeAddBlankLine() {
      if (oneIn(10)) {
        lines.add(String.valueOf(delimiter).repeat(random.nextInt(3)));
      }
    }

    private String quoted(String cell) {
      boolean needsQuotes = quotesAll || cell.chars().anyMatch(letter -> letter == delimiter || letter == '"' || letter == '\n');
      return needsQuotes ? '"' + cell.replace("\"", "\"\"") + '"' : cell;
    }

    private boolean oneIn(int count) {
      return random.nextInt(count) == 0;
    }

    private <T> T any(List<T> choices) {
      return choices.get(random.nextInt(choices.size()));
    }

    @Override
    public String toString() {
      return "seed " + seed + "\n" + String.join("\n", lines) + "\n";
    }
  }
}
