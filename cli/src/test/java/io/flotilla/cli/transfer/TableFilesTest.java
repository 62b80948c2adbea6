package io.flotilla.cli.transfer;

import static io.flotilla.cli.common.Json.JSON;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.flotilla.backup.BadFileException;
import io.flotilla.backup.Lines;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tables in CSV and JSON Lines. In the sources, a slash ends a line, and a backtick is a quotation mark. */
class TableFilesTest {
  private static final TableColumns COLUMNS = new TableColumns(new TreeSet<>(Set.of("f")), Optional.empty());

  @TempDir
  private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"id,name,price/a,Ä,`1,5`/b,B,/", "id;name;price/a;Ä;1,5/b;B;",
      "id\tf:name\tprice/a\tÄ\t1,5/b\tB\t/",
    "sep=;/id;name;price/a;Ä;1,5/b;B;/", "Prices, May;;/;;/id;name;price/;;/a;Ä;1,5//b;B;/;;/",
    "`Prices, May`,,/id,name,price/a,Ä,`1,5`/b,B,",
    ";id;name;price;;/;a;Ä;1,5;;/;b;B;;;/", "id, name, price/a, Ä, `1,5`/b, B,",
    "`id`|` name `|`price`/`a`|`Ä`|`1,5`/`b`|`B`|``"})
  void filesOfSpreadsheetsGiveTheSameTable(String file) throws IOException {
    for (String lineEnd : List.of("\n", "\r\n", "\r")) {
      assertThat(csv(file.replace("/", lineEnd).replace('`', '"').getBytes(UTF_8)))
          .isEqualTo(Map.of("a", Map.of("f:name", "Ä", "f:price", "1,5"), "b", Map.of("f:name", "B")));
    }
  }

  @ParameterizedTest
  @CsvSource(delimiter = '#', quoteCharacter = '"', textBlock = """
      id,a,b/x,1,2/y,1              # line 3: it has 2 cells, but the header in line 1 has 3
      id,a/x,1/y,1,5                # line 3: cell 3 has text, but no name
      From;today;/id;a;b/x;1;2      # line 2: cell 3 has text, but no name in line 1
      id,a/x,`1/2`/y,`3             # line 4: a quotation mark is not closed
      id,a/x,1/,2                   # line 3: cell 1 is empty
      id,a/x,1/id,a/y,2             # line 3: it repeats the header
      id,a,f:a/x,1,2                # line 1: the header has the column 'f:a' twice
      id,g:a/x,1                    # line 1: the column 'g:a' must begin with one of the families f
      id,a;b/x,1;2                  # line 1: both ',' and ';' could be the delimiter
      id/x                          # line 1: found no header
      id,a/x,                       # line 2: the row 'x' has no value
      id,a/x,1/y,ä                  # line 3: the text is not UTF-8
      """)
  void whatIsAmbiguousIsRefusedWithItsLine(String file, String message) {
    assertThatThrownBy(() -> csv(file.replace('/', '\n').replace('`', '"').getBytes(ISO_8859_1)))
        .isInstanceOf(BadFileException.class)
        .hasMessageStartingWith(message);
  }

  @Test
  void anyTextComesBackFromAnExportAndNoCellIsAFormula() throws IOException {
    Random random = new Random(1);
    for (int round = 0; round < 100; round++) {
      Map<String, Map<String, String>> table = new TreeMap<>();
      for (int row = 0; row < 5; row++) {
        table.put(anyText(random) + row,
            Map.of("f:a", anyText(random) + "x", "f:" + anyText(random) + "b", anyText(random)));
      }
      String file = export(table);

      assertThat(csv(file.getBytes(UTF_8))).as(file).isEqualTo(table);
      assertThat(CSVFormat.RFC4180.parse(new StringReader(file)).stream().flatMap(CSVRecord::stream))
          .noneMatch(cell -> cell.matches("(?s)[=+@-].*"));
    }
  }

  @Test
  void anyFileIsReadOrRefused() {
    Random random = new Random(2);
    for (int round = 0; round < 1_000; round++) {
      String file = Stream.generate(() -> anyText(random)).limit(6).collect(Collectors.joining());
      assertThat(catchThrowable(() -> csv(file.getBytes(UTF_8)))).as(file)
          .matches(thrown -> thrown == null || thrown instanceof BadFileException);
    }
  }

  @Test
  void jsonLinesAreFlatOrThoseOfAnExport() throws IOException {
    assertThat(json("{`id`:7,`a`:1.50,`b`:null,`f:c`:true}/{`a`:`x`,`id`:`y`}"))
        .isEqualTo(Map.of("7", Map.of("f:a", "1.50", "f:c", "true"), "y", Map.of("f:a", "x")));
    assertThat(json("{`row`:`r`,`cells`:[{`column`:`f:a`,`timestamp`:5,`value`:`MQ==`}]}/{`row`:`r`,`cells`:[{`column`:`f:b`,`value`:``}]}"))
        .isEqualTo(Map.of("r", Map.of("f:a", "1", "f:b", "")));
    assertThat(json("{`a`:1,`id`:2}")).isEqualTo(Map.of("2", Map.of("f:a", "1")));
    assertThatThrownBy(() -> json("{`a`:1,`b`:2}")).hasMessageContaining("no field 'id'");
    assertThatThrownBy(() -> json("{`id`:1,`a`:2}/{`id`:2,`a`:[]}")).hasMessageStartingWith("line 2: a = []");
  }

  private static String anyText(Random random) {
    String letters = "ab ä,;\t|\"'=+-@\n\r";
    return random.ints(1 + random.nextInt(4), 0, letters.length()).mapToObj(at -> letters.substring(at, at + 1))
        .collect(Collectors.joining());
  }

  private String export(Map<String, Map<String, String>> table) throws IOException {
    try (Spool spool = new Spool(folder)) {
      CsvTable csv = new CsvTable(spool);
      for (String name : table.keySet()) {
        ObjectNode row = JSON.createObjectNode().put("row", name);
        table.get(name).forEach((column, text) ->
            row.withArray("cells").addObject().put("column", column).put("value", text.getBytes(UTF_8)));
        csv.add(row);
      }
      StringBuilder file = new StringBuilder();
      csv.writeTo(file);
      return file.toString();
    }
  }

  private static Map<String, Map<String, String>> csv(byte[] file) throws IOException {
    Map<String, Map<String, String>> table = new TreeMap<>();
    new CsvRows(COLUMNS, Optional.empty(), Optional.empty(), Optional.empty())
        .read(new TextLines(new ByteArrayInputStream(file), UTF_8), row -> add(row, table));
    return table;
  }

  private static Map<String, Map<String, String>> json(String file) throws IOException {
    Map<String, Map<String, String>> table = new TreeMap<>();
    new JsonRows(COLUMNS, Optional.empty())
        .read(new Lines(new ByteArrayInputStream(file.replace('/', '\n').replace('`', '"').getBytes(UTF_8))),
            row -> add(row, table));
    return table;
  }

  private static void add(TableRow row, Map<String, Map<String, String>> table) throws IOException {
    Map<String, String> cells = new TreeMap<>();
    for (JsonNode set : row.sets()) {
      cells.put(set.path("column").asText(), new String(set.path("value").binaryValue(), UTF_8));
    }
    table.put(row.row(), cells);
  }
}
