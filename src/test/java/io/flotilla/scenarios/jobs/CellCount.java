package io.flotilla.scenarios.jobs;

import io.flotilla.kv.table.Row;
import io.flotilla.mapreduce.api.Codec;
import io.flotilla.mapreduce.api.Codecs;
import io.flotilla.mapreduce.api.Mapper;
import io.flotilla.mapreduce.api.OutputFormat;
import io.flotilla.mapreduce.api.Reducer;
import io.flotilla.mapreduce.api.RowJob;
import java.util.StringJoiner;

/** Counts the cells of each row. A row that arrives in several parts gets a list of counts. */
public final class CellCount implements RowJob<String, String, String, String> {
  @Override
  public Mapper<String, Row, String, String> rowMapper() {
    return (name, row, context) -> context.emit(name, Integer.toString(row.cells().size()));
  }

  @Override
  public Codec<String> keys() {
    return Codecs.TEXT;
  }

  @Override
  public Codec<String> values() {
    return Codecs.TEXT;
  }

  @Override
  public Reducer<String, String, String, String> reducer() {
    return (name, counts, context) -> {
      StringJoiner all = new StringJoiner(",");
      counts.forEachRemaining(all::add);
      context.emit(name, all.toString());
    };
  }

  @Override
  public OutputFormat<String, String> output() {
    return OutputFormat.text();
  }
}
