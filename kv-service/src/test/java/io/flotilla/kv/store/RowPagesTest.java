package io.flotilla.kv.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.codec.Level;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvCommand;
import io.flotilla.kv.KvQuery;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.KvResult;
import io.flotilla.kv.RowsRead;
import io.flotilla.kv.SessionStamp;
import io.flotilla.kv.WriteCommand;
import io.flotilla.kv.row.Family;
import io.flotilla.kv.row.Mutation;
import io.flotilla.kv.row.RowFilter;
import io.flotilla.kv.row.StoredColumn;
import io.flotilla.kv.row.TableKeys;
import io.flotilla.kv.row.TableRules;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where the pages of rows end, and the limits of a mutation. A page is shown as its rows, each with the number of its columns. */
class RowPagesTest {
  private static final WriteCommand.Bounds BOUNDS = new WriteCommand.Bounds(4 << 20, 60_000, 1 << 20, 0);

  private final Machine machine = new Machine();
  private long sequence;

  RowPagesTest() {
    machine.machine.useLevel(Level.HIGHEST);
  }

  @Test
  void onlyARowThatAloneExceedsAPageIsDivided() {
    fill("a", 2, 300_000);
    fill("b", 2, 300_000);
    fill("c", 4, 300_000);
    fill("d", 1, 2 << 20);

    assertThat(pages(RowFilter.NEWEST)).containsExactly("a2", "b2", "c3", "c1", "d1");
  }

  @Test
  void aPageExaminesAtMost10000Columns() {
    fill("a", 1, 1);
    fill("b", 10_001, 1);

    assertThat(pages(RowFilter.NEWEST)).containsExactly("a1", "b10000", "b1");
    assertThat(pages(RowFilter.NEWEST.withFrom(2))).containsExactly("", "", "");
    assertThat(pages(RowFilter.NEWEST.withColumns("f:5000", "f:999*"))).containsExactly("b12");
    assertThat(pages(RowFilter.NEWEST.where("f:1", new byte[2]))).containsExactly("");
  }

  @Test
  void aPageExaminesAbout16MiB() {
    for (char row = 'a'; row < 'g'; row++) {
      fill(String.valueOf(row), 1, 3_500_000);
    }

    assertThat(pages(RowFilter.NEWEST.withFrom(2))).containsExactly("", "");
  }

  @Test
  void keysAndValuesThatAreNoColumnsAreSkipped() {
    fill("b", 2, 1);
    put(Key.of("tables/t/{a}f:0"), column(1));
    put(Key.of(TableKeys.ofRow("t", "b") + "f"), column(1));
    put(Key.of(TableKeys.ofColumn("t", "b", "f:0x")), Machine.bytes("text"));
    byte[] notUtf8 = Machine.bytes(TableKeys.ofColumn("t", "b", "f:0?"));
    notUtf8[notUtf8.length - 1] = (byte) 0xFF;
    put(new Key(notUtf8), column(1));

    assertThat(pages(RowFilter.NEWEST)).containsExactly("b2");
  }

  @ParameterizedTest
  @CsvSource({"2, RowMutated", "3, TooLarge"})
  void fromLevel3OnAMutationExaminesAtMost16MiB(int level, String reply) {
    machine.machine.useLevel(level);
    fill("a", 5, 3_500_000);
    Mutation.ColumnCheck[] checks =
        IntStream.range(0, 5).mapToObj(i -> Mutation.present("f:" + i)).toArray(Mutation.ColumnCheck[]::new);

    assertThat(mutate(Mutation.when(checks))).isEqualTo(reply);
    assertThat(mutate(Mutation.when(Collections.nCopies(9, checks[0]).toArray(checks)))).isEqualTo("RowMutated");
    assertThat(mutate(Mutation.of(Mutation.deleteRow()))).isEqualTo(reply);
    assertThat(mutate(Mutation.of(Mutation.delete("f:0")))).isEqualTo("RowMutated");
    assertThat(mutate(Mutation.of(Mutation.deleteRow()))).isEqualTo("RowMutated");
  }

  @ParameterizedTest
  @CsvSource({"2, 8999999, RowMutated", "3, 8999999, Invalid", "3, 9000000, RowMutated"})
  void fromLevel3OnACellBeyondItsMaximumAgeIsRefused(int level, long timestamp, String reply) {
    machine.machine.useLevel(level);

    assertThat(mutate(Mutation.of(Mutation.set("f:0", timestamp, new byte[1])), 10_000_000)).isEqualTo(reply);
  }

  private String mutate(Mutation mutation) {
    return mutate(mutation, 0);
  }

  /** Returns the type of the reply. The maximum age is a second. */
  private String mutate(Mutation mutation, long nowMicros) {
    Map<String, Family> families = Map.of("f", Family.keeping(1).withMaxAge(Duration.ofSeconds(1)));
    KvRequest.Write write = new KvRequest.MutateRow("t", "a", mutation, new TableRules(new TreeMap<>(families), nowMicros));
    SessionStamp stamp = new SessionStamp(new UUID(0, 0), ++sequence);
    byte[] command = KvCommand.CODEC.encode(new WriteCommand(stamp, sequence, BOUNDS, write));
    return KvResult.CODEC.decodeTrusted(machine.machine.apply(sequence, 0, command)).getClass().getSimpleName();
  }

  private void fill(String row, int columns, int valueBytes) {
    for (int i = 0; i < columns; i++) {
      put(Key.of(TableKeys.ofColumn("t", row, "f:" + i)), column(valueBytes));
    }
  }

  private static byte[] column(int valueBytes) {
    return StoredColumn.EMPTY.with(new StoredColumn.CellVersion(1, new byte[valueBytes])).encode();
  }

  private void put(Key key, byte[] value) {
    SessionStamp stamp = new SessionStamp(new UUID(0, 0), ++sequence);
    machine.apply(new WriteCommand(stamp, sequence, BOUNDS, new KvRequest.Put(key, value, KvRequest.Condition.ALWAYS)));
  }

  private List<String> pages(RowFilter filter) {
    List<String> pages = new ArrayList<>();
    Optional<String> cursor = Optional.empty();
    do {
      KvRequest.Scan scan = new KvRequest.Scan(Machine.bytes("tables/t/"), Optional.empty(), Optional.empty(), 100, cursor,
          KvRequest.Consistency.LINEARIZABLE);
      byte[] query = KvQuery.CODEC.encode(new KvRequest.ReadRows(scan, filter, new TableRules(new TreeMap<>(), 0), false));
      RowsRead page = (RowsRead) KvResult.CODEC.decodeTrusted(machine.machine.query(query).orElseThrow());
      pages.add(page.rows().stream().map(row -> row.name() + row.columns().size()).collect(Collectors.joining(" ")));
      cursor = page.cursor();
    } while (cursor.isPresent());
    return pages;
  }
}
