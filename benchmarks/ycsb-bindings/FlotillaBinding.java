import module java.base;

import com.typesafe.config.ConfigFactory;
import io.flotilla.kv.client.KvClients;
import io.flotilla.kv.row.Family;
import io.flotilla.kv.row.Mutation;
import io.flotilla.kv.table.Row;
import io.flotilla.kv.table.RowPage;
import io.flotilla.kv.table.RowScan;
import io.flotilla.kv.table.Table;
import io.flotilla.kv.table.Tables;
import site.ycsb.ByteArrayByteIterator;
import site.ycsb.ByteIterator;
import site.ycsb.DB;
import site.ycsb.Status;

/** A table of Flotilla, through the cluster client. Reads are linearizable, and the workloads always read all columns. */
final class FlotillaBinding extends DB {
  private static final String FAMILY = "f";

  private final Table rows;

  private FlotillaBinding(Table rows) {
    this.rows = rows;
  }

  static void main(String[] arguments) {
    Tables tables = Tables.of(KvClients.connect(List.of(arguments[0].split(",")), ConfigFactory.load()));
    tables.create(Workloads.TABLE, Map.of(FAMILY, Family.keeping(1))).join();
    Workloads.serve(new FlotillaBinding(tables.table(Workloads.TABLE)));
  }

  @Override
  public Status read(String table, String key, Set<String> fields, Map<String, ByteIterator> result) {
    result.putAll(columnsOf(rows.read(key).join().orElseThrow()));
    return Status.OK;
  }

  @Override
  public Status scan(String table, String start, int count, Set<String> fields, Vector<HashMap<String, ByteIterator>> result) {
    Optional<RowScan> next = Optional.of(RowScan.all().withStart(start));
    while (next.isPresent() && result.size() < count) {
      RowPage page = rows.scan(next.get().withLimit(count - result.size())).join();
      page.rows().forEach(row -> result.add(columnsOf(row)));
      next = page.cursor().map(next.get()::from);
    }
    return Status.OK;
  }

  @Override
  public Status insert(String table, String key, Map<String, ByteIterator> values) {
    return update(table, key, values);
  }

  @Override
  public Status update(String table, String key, Map<String, ByteIterator> values) {
    rows.mutate(key, Mutation.of(values.entrySet().stream()
        .map(column -> Mutation.set(FAMILY + ":" + column.getKey(), column.getValue().toArray())).toList())).join();
    return Status.OK;
  }

  @Override
  public Status delete(String table, String key) {
    throw new UnsupportedOperationException("no core workload deletes");
  }

  private static HashMap<String, ByteIterator> columnsOf(Row row) {
    HashMap<String, ByteIterator> columns = new HashMap<>();
    row.cells().forEach(cell -> columns.put(cell.column().substring(FAMILY.length() + 1), new ByteArrayByteIterator(cell.value())));
    Workloads.requireWholeRow(row.name(), columns.size());
    return columns;
  }
}
