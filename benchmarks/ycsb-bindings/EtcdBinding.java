import module java.base;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.PutOption;
import site.ycsb.ByteArrayByteIterator;
import site.ycsb.ByteIterator;
import site.ycsb.DB;
import site.ycsb.Status;

/** etcd through jetcd. A row is one value. Reads are linearizable, and the workloads always read all columns. */
final class EtcdBinding extends DB {
  /** As the end of a range: all further keys. */
  private static final ByteSequence NO_END = ByteSequence.from(new byte[] {0});

  private final KV kv;

  private EtcdBinding(KV kv) {
    this.kv = kv;
  }

  static void main(String[] arguments) {
    Workloads.serve(new EtcdBinding(Client.builder().endpoints(arguments[0].split(",")).build().getKVClient()));
  }

  @Override
  public Status read(String table, String key, Set<String> fields, Map<String, ByteIterator> result) {
    result.putAll(columnsOf(get(key)));
    return Status.OK;
  }

  @Override
  public Status scan(String table, String start, int rows, Set<String> fields, Vector<HashMap<String, ByteIterator>> result) {
    kv.get(bytes(start), GetOption.builder().withRange(NO_END).withLimit(rows).build()).join().getKvs()
        .forEach(row -> result.add(columnsOf(row)));
    return Status.OK;
  }

  @Override
  public Status insert(String table, String key, Map<String, ByteIterator> values) {
    kv.put(bytes(key), encode(arraysOf(values))).join();
    return Status.OK;
  }

  /** A part of a row is read and written back if it is unchanged. Otherwise two updates could lose a column's value. */
  @Override
  public Status update(String table, String key, Map<String, ByteIterator> values) {
    if (values.size() == Workloads.COLUMNS) {
      return insert(table, key, values);
    }
    Map<String, byte[]> changed = arraysOf(values);
    while (true) {
      KeyValue former = get(key);
      Map<String, byte[]> row = arraysOf(columnsOf(former));
      row.putAll(changed);
      Cmp unchanged = new Cmp(former.getKey(), Cmp.Op.EQUAL, CmpTarget.modRevision(former.getModRevision()));
      if (kv.txn().If(unchanged).Then(Op.put(former.getKey(), encode(row), PutOption.DEFAULT)).commit().join().isSucceeded()) {
        return Status.OK;
      }
    }
  }

  @Override
  public Status delete(String table, String key) {
    throw new UnsupportedOperationException("no core workload deletes");
  }

  private KeyValue get(String key) {
    return kv.get(bytes(key)).join().getKvs().getFirst();
  }

  private static Map<String, byte[]> arraysOf(Map<String, ByteIterator> values) {
    Map<String, byte[]> arrays = new TreeMap<>();
    values.forEach((column, value) -> arrays.put(column, value.toArray()));
    return arrays;
  }

  /** Each name and each value follows its length, which fits into one byte. */
  private static ByteSequence encode(Map<String, byte[]> row) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    row.forEach((column, value) -> List.of(column.getBytes(StandardCharsets.UTF_8), value).forEach(piece -> {
      out.write(piece.length);
      out.writeBytes(piece);
    }));
    return ByteSequence.from(out.toByteArray());
  }

  private static HashMap<String, ByteIterator> columnsOf(KeyValue row) {
    HashMap<String, ByteIterator> columns = new HashMap<>();
    for (ByteBuffer in = ByteBuffer.wrap(row.getValue().getBytes()); in.hasRemaining();) {
      columns.put(new String(nextPiece(in), StandardCharsets.UTF_8), new ByteArrayByteIterator(nextPiece(in)));
    }
    Workloads.requireWholeRow(row.getKey().toString(), columns.size());
    return columns;
  }

  private static byte[] nextPiece(ByteBuffer in) {
    byte[] piece = new byte[Byte.toUnsignedInt(in.get())];
    in.get(piece);
    return piece;
  }

  private static ByteSequence bytes(String text) {
    return ByteSequence.from(text, StandardCharsets.UTF_8);
  }
}
