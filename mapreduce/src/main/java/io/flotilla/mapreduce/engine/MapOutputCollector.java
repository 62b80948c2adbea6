package io.flotilla.mapreduce.engine;

import io.flotilla.mapreduce.api.ByteSink;
import io.flotilla.mapreduce.api.Codec;
import io.flotilla.mapreduce.api.Codecs;
import io.flotilla.mapreduce.api.Combiner;
import io.flotilla.mapreduce.api.Job;
import io.flotilla.mapreduce.api.LongCombiner;
import io.flotilla.mapreduce.job.Counters;
import io.flotilla.mapreduce.job.DiskFloor;
import io.flotilla.mapreduce.job.TaskException;
import io.flotilla.mapreduce.job.TaskWork;
import io.flotilla.mapreduce.sort.Groups;
import io.flotilla.mapreduce.sort.KeyBytes;
import io.flotilla.mapreduce.sort.MergeCursor;
import io.flotilla.mapreduce.sort.RecordCursor;
import io.flotilla.mapreduce.sort.SegmentCursor;
import io.flotilla.mapreduce.sort.SegmentFile;
import io.flotilla.mapreduce.sort.SegmentFileWriter;
import io.flotilla.mapreduce.sort.SortBuffer;
import io.flotilla.mapreduce.sort.SummingTable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Writes the output of a mapper as one sorted segment for each partition (§4.2, §4.3 of the paper). Collects records in memory, spills them to
 * disk when the memory is full, and finally merges the spills. The combiner runs both before a spill and during a merge.
 * For a {@link LongCombiner} on {@link Codecs#LONG}, a {@link SummingTable} replaces the combiner before a spill.
 */
final class MapOutputCollector<K2, V2> implements PairSink<K2, V2> {
  private final AttemptControl control;
  private final Map<String, Long> counters;
  private final Path folder;
  private final Path output;
  private final DiskFloor floor;
  private final int partitions;
  private final int mergeFactor;
  private final int limitBytes;
  private final Codec<K2> keys;
  private final Codec<V2> values;
  private final KeyBytes order;
  private final Optional<Combiner<K2, V2>> combiner;
  private final PartitionChooser<K2> chooser;
  private final ByteSink keySink = new ByteSink();
  private final ByteSink valueSink = new ByteSink();
  /** Separate from {@link #valueSink}, because a spill may start while a value in {@link #valueSink} still waits for room in the buffer. */
  private final ByteSink combinedSink = new ByteSink();
  private final List<SegmentFile> spills = new ArrayList<>();
  private SortBuffer buffer;
  private Optional<SummingTable> table;
  private boolean isSpilling;
  private Optional<IOException> failedAppend = Optional.empty();
  private int written;
  private long outputRecords;
  private long outputBytes;

  MapOutputCollector(Job<?, ?, K2, V2, ?, ?> job, TaskEnvironment environment, AttemptControl control, Map<String, Long> counters,
      TaskWork.MapWork work) throws IOException {
    this.control = control;
    this.counters = counters;
    this.folder = environment.folder().scratch(work.id());
    this.output = environment.folder().mapOutput(work.id());
    this.floor = environment.floor().get();
    this.partitions = work.reducers();
    this.mergeFactor = environment.settings().mergeFactor();
    this.limitBytes = environment.settings().sortBufferBytes();
    this.keys = job.keys();
    this.values = job.values();
    this.order = new KeyBytes(job.order());
    this.combiner = job.combiner();
    this.chooser = new PartitionChooser<>(job.partitioner(), work.boundaries(), partitions);
    this.buffer = new SortBuffer(order, partitions, limitBytes);
    this.table = combiner.flatMap(found -> values.equals(Codecs.LONG) && found instanceof LongCombiner<?> numbers
        ? Optional.of(new SummingTable(buffer, numbers.operator(), limitBytes))
        : Optional.empty());
  }

  @Override
  public void emit(K2 key, V2 value) throws IOException {
    keySink.clear();
    keys.encode(key, keySink);
    outputRecords++;
    if (table.isPresent()) {
      emitNumber(table.get(), key, (Long) value);
    } else {
      emitRecord(key, value);
    }
  }

  private void emitNumber(SummingTable sums, K2 key, long value) throws IOException {
    byte[] bytes = keySink.array();
    int length = keySink.length();
    outputBytes += length + Long.BYTES;
    long hash = KeyBytes.hash(bytes, 0, length);
    if (!sums.merge(hash, bytes, 0, length, value)) {
      int partition = chooser.choose(key, bytes, 0, length, hash);
      makeRoom(length, Long.BYTES, sums.sizeBytes());
      sums.add(hash, partition, bytes, 0, length, value);
    }
  }

  private void emitRecord(K2 key, V2 value) throws IOException {
    valueSink.clear();
    values.encode(value, valueSink);
    byte[] bytes = keySink.array();
    int length = keySink.length();
    outputBytes += length + valueSink.length();
    int partition = chooser.choose(key, bytes, 0, length, KeyBytes.hash(bytes, 0, length));
    makeRoom(length, valueSink.length(), 0);
    buffer.append(partition, bytes, 0, length, valueSink.array(), valueSink.length());
  }

  private void makeRoom(int keyLength, int valueLength, long besidesBytes) throws IOException {
    if (!buffer.hasRoomFor(keyLength, valueLength, besidesBytes)) {
      if (!buffer.isEmpty()) {
        spill();
      }
      if (!buffer.hasRoomFor(keyLength, valueLength, 0)) {
        throw new TaskException("an emitted record has %d bytes and does not fit into flotilla.mapreduce.sort-buffer (%d bytes)"
            .formatted(keyLength + (long) valueLength, limitBytes), false);
      }
    }
  }

  @Override
  public List<Long> finish() throws IOException {
    return writeAll().segmentBytes();
  }

  /** Sorts the records in memory, and merges them with the spills. */
  private SegmentFile writeAll() throws IOException {
    if (spills.isEmpty()) {
      return writeBuffer(output);
    }
    if (!buffer.isEmpty()) {
      spill();
    }
    buffer = new SortBuffer(order, partitions, 1);   // frees memory for the merge
    table = Optional.empty();
    while (spills.size() > mergeFactor) {
      List<SegmentFile> first = List.copyOf(spills.subList(0, Math.min(mergeFactor, spills.size() - mergeFactor + 1)));
      spills.subList(0, first.size()).clear();
      spills.add(merge(first, nextFile()));
    }
    return merge(spills, output);
  }

  @Override
  public boolean isBusy() {
    return isSpilling;
  }

  @Override
  public long records() {
    return outputRecords;
  }

  @Override
  public long bytes() {
    return outputBytes;
  }

  private void spill() throws IOException {
    counters.merge(Counters.SPILLS, 1L, Long::sum);
    counters.merge(Counters.SPILLED_RECORDS, (long) buffer.records(), Long::sum);
    isSpilling = true;
    try {
      spills.add(writeBuffer(nextFile()));
    } catch (RuntimeException | Error e) {
      throw new TaskException("sorting or combining has failed: " + JobCodeException.describe(e), e instanceof LinkageError);
    }
    isSpilling = false;
  }

  private Path nextFile() {
    return folder.resolve("spill-" + written++);
  }

  private SegmentFile writeBuffer(Path path) throws IOException {
    SortBuffer.Sorted sorted = buffer.sort();
    // The table has already merged all values of a key into one record, so a combiner has nothing to do.
    Optional<Combiner<K2, V2>> inMemory = table.isPresent() ? Optional.empty() : combiner;
    if (table.isPresent()) {
      counters.put(Counters.COMBINE_INPUT_RECORDS, outputRecords);
      counters.merge(Counters.COMBINE_OUTPUT_RECORDS, (long) buffer.records(), Long::sum);
    }
    try (SegmentFileWriter writer = new SegmentFileWriter(path, floor)) {
      for (int partition = 0; partition < partitions; partition++) {
        write(sorted.partition(partition), inMemory, writer);
      }
      buffer.clear();
      table.ifPresent(SummingTable::clear);
      return writer.finish();
    }
  }

  private SegmentFile merge(List<SegmentFile> files, Path path) throws IOException {
    SegmentFile merged;
    try (SegmentFileWriter writer = new SegmentFileWriter(path, floor)) {
      for (int partition = 0; partition < partitions; partition++) {
        try (RecordCursor cursor = open(files, partition)) {
          write(cursor, combiner, writer);
        }
      }
      merged = writer.finish();
    }
    for (SegmentFile file : files) {
      Files.delete(file.path());
    }
    return merged;
  }

  private RecordCursor open(List<SegmentFile> files, int partition) throws IOException {
    List<RecordCursor> cursors = new ArrayList<>();
    for (SegmentFile file : files) {
      SegmentFile.Segment segment = file.segments().get(partition);
      if (segment.records() > 0) {
        cursors.add(new SegmentCursor(file.path(), segment));
      }
    }
    return new MergeCursor(order, cursors);
  }

  private void write(RecordCursor records, Optional<Combiner<K2, V2>> combining, SegmentFileWriter writer) throws IOException {
    if (combining.isPresent()) {
      combine(records, combining.get(), writer);
    } else {
      while (records.next()) {
        writer.append(records);
        control.beat();
      }
    }
    writer.endSegment();
  }

  private void combine(RecordCursor records, Combiner<K2, V2> by, SegmentFileWriter writer) throws IOException {
    Groups<K2, V2> groups = new Groups<>(records, order, keys, values, control::beat);
    long[] out = new long[1];
    while (groups.next()) {
      by.combine(groups.key(), groups.values(), value -> {
        combinedSink.clear();
        values.encode(value, combinedSink);
        out[0]++;
        control.beat();
        appendQuietly(writer, groups);
      });
    }
    if (failedAppend.isPresent()) {
      throw failedAppend.get(); // The combiner has caught it.
    }
    counters.merge(Counters.COMBINE_INPUT_RECORDS, groups.records(), Long::sum);
    counters.merge(Counters.COMBINE_OUTPUT_RECORDS, out[0], Long::sum);
  }

  private void appendQuietly(SegmentFileWriter writer, Groups<K2, V2> groups) {
    try {
      writer.append(groups.keyArray(), 0, groups.keyLength(), combinedSink.array(), 0, combinedSink.length());
    } catch (IOException e) {
      failedAppend = Optional.of(e);
      throw new UncheckedIOException(e);
    }
  }
}
