package io.flotilla.cli.transfer;

import static io.flotilla.cli.common.Json.JSON;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.flotilla.backup.BadFileException;
import io.flotilla.backup.Content;
import io.flotilla.backup.Lines;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

/** Tables in CSV and JSON Lines. In the sources, a slash ends a line, and a backtick is a quotation mark. */
class TableFilesTest {
  private static final TableColumns COLUMNS = new TableColumns(new TreeSet<>(Set.of("f")), Optional.empty());

  private final List<String> told = new ArrayList<>();
  private RowNames rows = new RowNames(Optional.empty(), false, "");
  private Optional<Quotes> quotes = Optional.empty();

  @TempDir
  private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"id,name,price/a,Ä,`1,5`/b,B,/", "id;name;price/a;Ä;1,5/b;B;",
      "id\tf:name\tprice/a\tÄ\t1,5/b\tB\t/",
    "sep=;/id;name;price/a;Ä;1,5/b;B;/", "Prices, May;;/;;/id;name;price/;;/a;Ä;1,5//b;B;/;;/",
    "`Prices, May`,,/id,name,price/a,Ä,`1,5`/b,B,",
    ";id;name;price;;/;a;Ä;1,5;;/;b;B;;;/", "id, name, price/a, Ä, `1,5`/b, B,", "id;name;price/a;Ä;1,5;/b;B;;", ",name,price/a,Ä,`1,5`/b,B,",
    "Prices, May/id,name,price/a,Ä,`1,5`/b,B,", ",Prices,/id,name,price/a,Ä,`1,5`/b,B,",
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
      id,a;b/x,1;2                  # line 1: the file can be read in several ways; choose --delimiter ',' --header-line 1, or --delimiter ';'
      id/x                          # line 1: found no header
      bolt,40/nut,75                # line 1: '40' looks like a value
      Parts/bolt;0,25/nut;0,10      # line 2: '0,25' looks like a value
      a,2020-01-05/b,2020-01-06     # line 1: '2020-01-05' looks like a value
      stock,/bolt,40/nut,75         # line 2: '40' looks like a value
      name/Smith, J/Doe, K          # line 2: 'Smith, J' looks like a value
      ,city/ann,Graz/bob,Turku      # line 1: the file can be read in several ways
      Prices, May/id,price/a,1      # line 2: the file can be read in several ways
      id;a;b/x;Doe, J/y;Roe, K      # line 2: it has 2 cells
      id;a/x;Doe, J/From a, b       # line 3: it has 1 cell
      id,a/x,1/Source; me           # line 3: it has 1 cell
      sep=`/id                      # line 1: found no header
      id,a/x,1/y,ä                  # line 3: the text is not UTF-8
      id|a/x|1/y|`Hello.`           # line 3: the quotation marks may enclose a cell, or be a part of its text; choose --quotes double
      id|a/x|`Untitled/y|The 12`    # line 2: the quotation marks may enclose a cell
      id|a/x|`a \\`b\\` c`          # line 2: the quotation marks may enclose a cell, or be a part of its text; choose --quotes backslash
      id,a/x,`a \\`b\\` c`          # line 2: a quotation mark is not closed, or text follows it. Within quotes, write it twice, or see --quotes
      """)
  void whatIsAmbiguousIsRefusedWithItsLine(String file, String message) {
    assertThatThrownBy(() -> csv(file.replace('/', '\n').replace('`', '"').getBytes(ISO_8859_1)))
        .isInstanceOf(BadFileException.class)
        .hasMessageStartingWith(message);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '#', quoteCharacter = '"', textBlock = """
      part;weight/bolt;0,25;/nut;0,10;   # {bolt={f:weight=0,25}, nut={f:weight=0,10}}
      ,stock/bolt,40/nut,75              # {bolt={f:stock=40}, nut={f:stock=75}}
      ``,`city`/`1`,`Graz`               # {1={f:city=Graz}}
      id,city/1,Graz/2,/3,Turku          # {1={f:city=Graz}, 2={}, 3={f:city=Turku}}
      id,Start (hh:mm) /a,08:30          # {a={f:Start (hh:mm)=08:30}}
      Prices, May/id;price/a;1,5/b;2,5   # {a={f:price=1,5}, b={f:price=2,5}}
      id,tags/a,x;y/b,u;v                # {a={f:tags=x;y}, b={f:tags=u;v}}
      id;price, net;n/a;1,5;2            # {a={f:n=2, f:price, net=1,5}}
      land,2020,2021/at,5,7              # {at={f:2020=5, f:2021=7}}
      ,0,1,2/0,5,6,7                     # {0={f:0=5, f:1=6, f:2=7}}
      id,tag/a,'@home'                   # {a={f:tag='@home'}}
      row,tag/'-a,'=1                    # {'-a={f:tag='=1}}
      id|tag/a|`x|y`/b|`z`               # {a={f:tag=x|y}, b={f:tag=z}}
      """)
  void ordinaryFilesAreRead(String file, String table) throws IOException {
    assertThat(csv(file)).hasToString(table);
  }

  @ParameterizedTest
  @ValueSource(strings = {"\t", "|"})
  void quotationMarksAreTextIfTheyCannotEncloseCells(String delimiter) throws IOException {
    assertThat(csv("id|title/1|`Untitled/2|Plain/3|The 12`/4|Last/".replace("|", delimiter)))
        .hasToString("{1={f:title=\"Untitled}, 2={f:title=Plain}, 3={f:title=The 12\"}, 4={f:title=Last}}");
    assertThat(told.getFirst()).contains("Quotation marks are a part of the text.");
    assertThat(csv("id|title/1|`Hello,` she said./2|Smith, J/3|Doe, K/4|`Hello.`".replace("|", delimiter)))
        .containsEntry("1", Map.of("f:title", "\"Hello,\" she said.")).containsEntry("4", Map.of("f:title", "\"Hello.\""));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '#', textBlock = """
      `id`|`title`/`a`|`Home`/`b`|`Abo             # line 3: a quotation mark is not closed
      `id`|`title`/`a`|`The 12` one`/`b`|`About`   # line 2: a quotation mark is not closed
      `id`|`ti`tle`/`a`|`Home`/`b`|`About`         # line 1: a quotation mark is not closed
      id|title/a|`x ``y```/b|`Abo                  # line 3: a quotation mark is not closed
      id|title/a|`x \\`y\\``/b|`Abo                # line 3: a quotation mark is not closed
      `id`|`title`/`a`|`x \\`y\\``                 # line 1: the quotation marks may enclose a cell
      """)
  void aWrongQuotationMarkDoesNotTurnTheOthersIntoText(String file, String message) {
    assertThatThrownBy(() -> csv(file.replace('|', '\t'))).isInstanceOf(BadFileException.class)
        .hasMessageStartingWith(message).hasMessageContaining("--quotes");
  }

  @Test
  void aLineBeyondTheSampleDecidesAboutQuotationMarks() throws IOException {
    String start = "id|title/a|`Hello.`/" + "b|%s/".formatted("x".repeat(1_000)).repeat(300);

    assertThat(csv(start + "c|`Hello,` she said.")).containsEntry("a", Map.of("f:title", "\"Hello.\""));
    assertThat(csv(start + "c|`two/lines`")).containsEntry("a", Map.of("f:title", "Hello."));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '#', quoteCharacter = '\'', textBlock = """
      DOUBLE    # id|t/a|`x/b|y/c|z`        # x/b|y/c|z
      DOUBLE    # id|t/a|`Hello.`           # Hello.
      NONE      # id,t/a,`Hello.`           # `Hello.`
      BACKSLASH # id,t/a,`\\`x\\`, \\\\ \\n` # `x`, \\ \\n
      """)
  void theOptionNamesTheQuoting(Quotes named, String file, String text) throws IOException {
    quotes = Optional.of(named);
    assertThat(csv(file)).isEqualTo(Map.of("a", Map.of("f:t", text.replace('/', '\n').replace('`', '"'))));
  }

  @Test
  void anyFileWithoutQuotingIsReadAsItWasMeantOrRefused() throws IOException {
    List<String> titles = List.of("Plain", "`Untitled", "The 12`", "`Hello.`", "`Hello,` she said.", "a `b` c", "a, b");
    int read = 0;
    for (int seed = 0; seed < 500; seed++) {
      List<String> chosen = new Random(seed).ints(5, 0, titles.size()).mapToObj(titles::get).toList();
      String file = IntStream.range(0, 5).mapToObj(at -> "/r" + at + "\t" + chosen.get(at)).collect(Collectors.joining("", "id\tt", ""));
      try {
        assertThat(csv(file).values()).as(file).map(row -> row.get("f:t").replace('"', '`')).isEqualTo(chosen);
        read++;
      } catch (BadFileException refused) {
        assertThat(refused).as(file).hasMessageMatching("line \\d: .* choose --quotes double, or --quotes none");
      }
    }
    assertThat(read).isGreaterThan(300);
  }

  @Test
  void damagedJsonLinesAreReadOrRefusedWithTheirLine() {
    String clean = "{`row`:`r`,`cells`:[{`column`:`f:a`,`timestamp`:5,`value`:`MQ==`}]}/{`row`:`r`,`cells`:[]}/{`id`:7,`a`:1.5e3}";
    for (int seed = 0; seed < 2_000; seed++) {
      Random random = new Random(seed);
      StringBuilder file = new StringBuilder(clean);
      file.setCharAt(random.nextInt(clean.length()), clean.charAt(random.nextInt(clean.length())));
      assertThat(catchThrowable(() -> json(file.toString()))).as("seed " + seed)
          .matches(thrown -> thrown == null || (thrown instanceof BadFileException && thrown.getMessage().startsWith("line ")));
    }
  }

  @Test
  void aHeaderWithTooManyCellsIsRefused() {
    assertThatThrownBy(() -> csv("id" + ",a".repeat(100_000) + "/x,1")).hasMessage("line 1: too wide: must have at most 100,000 cells");
  }

  @Test
  void theReadingIsDescribed() throws IOException {
    csv("Parts/part\tweight/bolt\t1");
    assertThat(told.getFirst()).isEqualToNormalizingWhitespace("Reading with the delimiter tab and the header in line 2. "
        + "The lines above it are left out. The rows are named by 'part'. Columns: 'f:weight'.");
  }

  @Test
  void rowsCanBeNumbered() throws IOException {
    rows = new RowNames(Optional.empty(), true, "may-");
    assertThat(csv("city,sold/Graz,1/Graz,1/,2"))
        .hasToString("{may-00000001={f:city=Graz, f:sold=1}, may-00000002={f:city=Graz, f:sold=1}, may-00000003={f:sold=2}}");
    rows = new RowNames(Optional.empty(), true, "");
    assertThat(json("{`id`:1}/{`id`:1}")).hasToString("{00000001={f:id=1}, 00000002={f:id=1}}");
    assertThatThrownBy(() -> json("{`row`:`r`,`cells`:[]}")).hasMessageContaining("leave out --number-rows");
  }

  @Test
  void anUnnamedIndexIsKeptIfAnotherColumnNamesTheRows() throws IOException {
    rows = new RowNames(Optional.of("part"), false, "");
    assertThat(csv(",part,stock/0,bolt,40")).hasToString("{bolt={f:index=0, f:stock=40}}");
  }

  @Test
  void anEncodingCannotContradictAByteOrderMark() throws IOException {
    try (Content content = Content.of(new ByteArrayInputStream("id,ä".getBytes(UTF_16)))) {
      assertThat(TableImport.charsetOf(content, Optional.of(UTF_16))).isEqualTo(UTF_8);
      assertThatThrownBy(() -> TableImport.charsetOf(content, Optional.of(ISO_8859_1))).hasMessageContaining("says UTF-16BE");
    }
  }

  @Test
  void aPlainNumberIsExportedWithoutAnApostrophe() throws IOException {
    assertThat(export(Map.of("-5", Map.of("f:a", "-0,25", "f:b", "-1.5e-3", "f:c", "-5+1", "f:d", "'-5", "f:e", "+43"))))
        .endsWith("`-5`,`-0,25`,`-1.5e-3`,`'-5+1`,`''-5`,`'+43`\n".replace('`', '"'));
    assertThat(csv("row,f:a,f:b/x,'-5,''-5")).hasToString("{x={f:a=-5, f:b='-5}}");
  }

  @Test
  void anExportWithAVeryLongHeaderComesBack() throws IOException {
    Map<String, Map<String, String>> table = Map.of("r",
        IntStream.range(0, 400).boxed().collect(Collectors.toMap(at -> "f:" + "q".repeat(1_000) + at, _ -> "x")));
    assertThat(csv(export(table).getBytes(UTF_8))).isEqualTo(table);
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
          .noneMatch(cell -> cell.matches("(?s)[=+@-].*") && !cell.matches("-\\d"));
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
    assertThat(json("{`id`:1e3,`a`:0.00000050,`b`:1E+3,`c`:-0,`d`:-0.0}"))
        .isEqualTo(Map.of("1e3", Map.of("f:a", "0.00000050", "f:b", "1E+3", "f:c", "-0", "f:d", "-0.0")));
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

  private Map<String, Map<String, String>> csv(String file) throws IOException {
    return csv(file.replace('/', '\n').replace('`', '"').getBytes(UTF_8));
  }

  private Map<String, Map<String, String>> csv(byte[] file) throws IOException {
    Map<String, Map<String, String>> table = new TreeMap<>();
    new CsvRows(COLUMNS, rows, Optional.empty(), quotes, Optional.empty())
        .read(new TextLines(new ByteArrayInputStream(file), UTF_8), row -> add(row, table), told::add);
    return table;
  }

  private Map<String, Map<String, String>> json(String file) throws IOException {
    Map<String, Map<String, String>> table = new TreeMap<>();
    new JsonRows(COLUMNS, rows)
        .read(new Lines(new ByteArrayInputStream(file.replace('/', '\n').replace('`', '"').getBytes(UTF_8))),
            row -> add(row, table));
    return table;
  }

  private static void add(TableRow row, Map<String, Map<String, String>> table) {
    Map<String, String> cells = row.isContinued() ? table.get(row.row()) : new TreeMap<>();
    row.cells().forEach(cell -> cells.put(cell.column(), new String(cell.value(), UTF_8)));
    table.put(row.row(), cells);
  }
}
