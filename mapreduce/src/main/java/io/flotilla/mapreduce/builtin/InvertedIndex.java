package io.flotilla.mapreduce.builtin;

import io.flotilla.mapreduce.api.ByteSink;
import io.flotilla.mapreduce.api.Bytes;
import io.flotilla.mapreduce.api.Codec;
import io.flotilla.mapreduce.api.Codecs;
import io.flotilla.mapreduce.api.Combiner;
import io.flotilla.mapreduce.api.InputFormat;
import io.flotilla.mapreduce.api.Job;
import io.flotilla.mapreduce.api.KeyOrder;
import io.flotilla.mapreduce.api.MapContext;
import io.flotilla.mapreduce.api.Mapper;
import io.flotilla.mapreduce.api.OutputFormat;
import io.flotilla.mapreduce.api.Reducer;
import io.flotilla.mapreduce.sort.KeyBytes;
import io.flotilla.mapreduce.sort.SortBuffer;
import io.flotilla.mapreduce.sort.SummingTable;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Iterator;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;

/** Lists the files that contain each of the {@link Words}: {@code word<TAB>n<TAB>file1,file2,…}, sorted by path (§2.3 of the paper). */
public final class InvertedIndex implements Job<Long, Bytes, Bytes, byte[], Bytes, Bytes> {
  @Override
  public void configure(SortedMap<String, String> params) {
    Params.allow(params, Set.of());
  }

  @Override
  public InputFormat<Long, Bytes> input() {
    return InputFormat.rawLines();
  }

  @Override
  public boolean decodesText() {
    return true;
  }

  @Override
  public Mapper<Long, Bytes, Bytes, byte[]> mapper() {
    return new FirstOfEachFile();
  }

  @Override
  public Codec<Bytes> keys() {
    return Codecs.view();
  }

  @Override
  public Codec<byte[]> values() {
    return Codecs.BYTES;
  }

  /** Removes repeated names of files. They occur only if the words of a file did not fit into the mapper's set. */
  @Override
  public Optional<Combiner<Bytes, byte[]>> combiner() {
    return Optional.of((_, files, out) -> distinct(files).forEach(out));
  }

  @Override
  public Reducer<Bytes, byte[], Bytes, Bytes> reducer() {
    ByteSink sink = new ByteSink();
    Bytes text = new Bytes();
    return (word, values, context) -> {
      NavigableSet<byte[]> files = distinct(values);
      sink.clear();
      sink.writeDecimal(files.size());
      byte before = '\t';
      for (byte[] file : files) {
        sink.write(before);
        sink.write(file, 0, file.length);
        before = ',';
      }
      context.emit(word, text.set(sink.array(), 0, sink.length()));
    };
  }

  @Override
  public OutputFormat<Bytes, Bytes> output() {
    return OutputFormat.text();
  }

  private static NavigableSet<byte[]> distinct(Iterator<byte[]> values) {
    NavigableSet<byte[]> distinct = new TreeSet<>(Arrays::compareUnsigned);
    values.forEachRemaining(distinct::add);
    return distinct;
  }

  /** Emits each word once for each file. If the table of known words is full, it is cleared, and words may be emitted again. */
  private static final class FirstOfEachFile implements Mapper<Long, Bytes, Bytes, byte[]> {
    private static final int MAX_BYTES = 16 * 1024 * 1024;

    private final Words words = new Words();
    private final SortBuffer buffer = new SortBuffer(new KeyBytes(KeyOrder.BYTES), 1, MAX_BYTES);
    private final SummingTable seen = new SummingTable(buffer, Long::sum, MAX_BYTES);
    private String file = "";
    private byte[] fileBytes = {};

    @Override
    public void map(Long offset, Bytes line, MapContext<Bytes, byte[]> context) {
      if (!context.source().equals(file)) {
        file = context.source();
        fileBytes = file.getBytes(StandardCharsets.UTF_8);
        forget();
      }
      words.read(line);
      while (words.next()) {
        Bytes word = words.word();
        long hash = KeyBytes.hash(word.array(), word.from(), word.length());
        if (!seen.merge(hash, word.array(), word.from(), word.length(), 1)) {
          if (!buffer.hasRoomFor(word.length(), Long.BYTES, seen.sizeBytes())) {
            forget();
          }
          seen.add(hash, 0, word.array(), word.from(), word.length(), 1);
          context.emit(word, fileBytes);
        }
      }
    }

    private void forget() {
      buffer.clear();
      seen.clear();
    }
  }
}
