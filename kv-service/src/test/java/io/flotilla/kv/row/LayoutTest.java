package io.flotilla.kv.row;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.cluster.sharding.ShardMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The keys and values of tables, with random input. */
class LayoutTest {
  private static final List<String> PIECES =
      List.of("a", "0", "1", "{", "|", "}", "~", ":", "/", "\u0002", "\uFFFD", "\uD83D\uDE00");

  private final Random random = new Random(1);

  /** Stored tables depend on this form. */
  @Test
  void theKeysAreThoseOfTheManual() {
    assertThat(TableKeys.ofTable("web")).isEqualTo("tables/web/");
    assertThat(TableKeys.ofColumn("web", "{a|}", "f:}")).isEqualTo("tables/web/{{a|0|1\u0001}f:}");
  }

  @Test
  void keysKeepTheOrderOfRowsAndNameTheirPlace() {
    for (int i = 0; i < 3_000; i++) {
      String row = text(1);
      String other = text(1);
      String column = "f:" + text(0) + (random.nextBoolean() ? "\u0001}" : "");
      String key = TableKeys.ofColumn("t", row, column);

      assertThat(TableKeys.placeOf(key)).contains(new TableKeys.Place("t", row, column));
      assertThat(ShardMap.unitOf(key)).isEqualTo(TableKeys.ofRow("t", row));
      assertThat(key.startsWith(TableKeys.ofRowsFrom("t", other))).isEqualTo(row.startsWith(other));
      assertThat(KeyRange.ORDER.compare(key, TableKeys.ofRow("t", other)) < 0).isEqualTo(KeyRange.ORDER.compare(row, other) < 0);
    }
  }

  @Test
  void anyOtherKeyHasNoPlace() {
    for (int i = 0; i < 3_000; i++) {
      StringBuilder damaged = new StringBuilder(TableKeys.ofColumn("t", "a|}", "f:q"));
      int at = random.nextInt(damaged.length());
      String key = damaged.replace(at, at + random.nextInt(3), text(0)).toString();

      TableKeys.placeOf(key)
          .ifPresent(place -> assertThat(TableKeys.ofColumn(place.table(), place.row(), place.column())).isEqualTo(key));
    }
  }

  @Test
  void valuesAreReadBackAndDamageThrowsNothing() {
    for (int i = 0; i < 1_000; i++) {
      StoredColumn column = StoredColumn.EMPTY;
      for (int left = 1 + random.nextInt(4); left > 0; left--) {
        column = column.with(new StoredColumn.CellVersion(TableLimits.MAX_TIMESTAMP >> random.nextInt(55), new byte[left]));
      }
      StoredTable table = new StoredTable.ActiveTable(new TreeMap<>(Map.of("f" + i, Family.keeping(1 + i))), i);

      assertThat(StoredColumn.decode(column.encode()).encode()).isEqualTo(column.encode());
      assertThat(StoredTable.decode(StoredTable.CODEC.encode(table))).contains(table);
      assertThat(StoredColumn.decode(damaged(column.encode())).versions())
          .isSortedAccordingTo((newer, older) -> Long.compare(older.timestamp(), newer.timestamp()));
      StoredTable.decode(damaged(StoredTable.CODEC.encode(table)))
          .ifPresent(found -> assertThat(found.families().keySet()).allMatch(TableNames::isName));
    }
  }

  private byte[] damaged(byte[] bytes) {
    bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
    return bytes;
  }

  private String text(int minPieces) {
    return random.ints(minPieces + random.nextInt(3), 0, PIECES.size()).mapToObj(PIECES::get).collect(Collectors.joining());
  }
}
