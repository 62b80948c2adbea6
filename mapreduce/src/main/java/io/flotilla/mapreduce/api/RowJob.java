package io.flotilla.mapreduce.api;

import io.flotilla.kv.table.Row;
import io.flotilla.mapreduce.job.RowBytes;

/**
 * A job whose input is the whole rows of tables, such as {@code table:web}. Implement {@link #rowMapper} instead of
 * {@link #input} and {@link #mapper}. A row may have at most {@code flotilla.mapreduce.max-record-size}.
 *
 * <p>This is not an {@link InputFormat}, because programs may switch over the cases of that type.
 */
public interface RowJob<K2, V2, K3, V3> extends Job<String, Bytes, K2, V2, K3, V3> {
  /** Creates a mapper for one task. It gets the name of each row, and the row with all versions of its columns. */
  Mapper<String, Row, K2, V2> rowMapper();

  /** Each row arrives as one file, in an internal encoding. */
  @Override
  default InputFormat<String, Bytes> input() {
    return InputFormat.wholeFiles();
  }

  /** Decodes the rows for the {@link #rowMapper}. */
  @Override
  default Mapper<String, Bytes, K2, V2> mapper() {
    Mapper<String, Row, K2, V2> rows = rowMapper();
    return new Mapper<>() {
      @Override
      public void map(String source, Bytes encoded, MapContext<K2, V2> context) throws Exception {
        Row row = RowBytes.decode(encoded.array(), encoded.from(), encoded.length());
        rows.map(row.name(), row, context);
      }

      @Override
      public void finish(MapContext<K2, V2> context) throws Exception {
        rows.finish(context);
      }
    };
  }
}
