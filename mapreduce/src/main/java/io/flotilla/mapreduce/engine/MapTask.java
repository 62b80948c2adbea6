package io.flotilla.mapreduce.engine;

import io.flotilla.mapreduce.api.Job;
import io.flotilla.mapreduce.api.MapContext;
import io.flotilla.mapreduce.api.Mapper;
import io.flotilla.mapreduce.io.Decoding;
import io.flotilla.mapreduce.io.OversizedRecordException;
import io.flotilla.mapreduce.io.RecordReader;
import io.flotilla.mapreduce.io.UnreadableInputException;
import io.flotilla.mapreduce.job.Counters;
import io.flotilla.mapreduce.job.InputRange;
import io.flotilla.mapreduce.job.RecordPosition;
import io.flotilla.mapreduce.job.TaskOutcome;
import io.flotilla.mapreduce.job.TaskWork;
import io.flotilla.mapreduce.objects.ObjectException;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** One attempt of a map task (§3.1 of the paper, steps 3 and 4). */
final class MapTask<K1, V1, K2, V2> implements AttemptControl.Source {
  private final TaskEnvironment environment;
  private final Job<K1, V1, K2, V2, ?, ?> job;
  private final TaskWork.Mapping work;
  private final AttemptControl control;
  private final SortedMap<String, Long> counters = new TreeMap<>();
  private final Set<RecordPosition> badRecords;
  private final RecordReader<K1, V1> reader;
  private final PairSink<K2, V2> sink;
  private final long totalBytes;
  private boolean hasRecord;
  private long inputRecords;
  private long skippedRecords;

  MapTask(TaskEnvironment environment, Job<K1, V1, K2, V2, ?, ?> job, TaskWork.Mapping work, AttemptControl control) throws IOException {
    this.environment = environment;
    this.job = job;
    this.work = work;
    this.control = control;
    this.badRecords = new HashSet<>(work.badRecords());
    this.reader = RecordReader.open(job.input(), work.split().ranges(), Decoding.of(job, work.spec()), environment.settings(),
        environment.store());
    this.sink = switch (work) {
      case TaskWork.MapWork map -> new MapOutputCollector<>(job, environment, control, counters, map);
      case TaskWork.MapOnlyWork _ -> new FinalOutput<>(job.mapOnlyOutput(), work, environment);
    };
    this.totalBytes = work.split().objectBytes() + work.split().ranges().stream()
        .mapToLong(range -> range instanceof InputRange.FileRange file ? file.lengthBytes() : 0).sum();
  }

  TaskOutcome run() throws IOException, JobCodeException {
    control.begin(this);
    countPlannedInput();
    try (reader; sink) {
      mapAll();
      List<Long> segmentBytes = sink.finish();
      return new TaskOutcome.MapDone(counters(), segmentBytes);
    }
  }

  private void countPlannedInput() {
    for (InputRange range : work.split().ranges()) {
      if (range instanceof InputRange.IgnoredFiles(var count)) {
        counters.put(Counters.IGNORED_FILES, (long) count);
      }
    }
    if (work.split().objectBytes() > 0) {
      counters.put(Counters.MAP_OBJECT_BYTES, work.split().objectBytes());
      counters.put(Counters.MAP_LOCAL_BYTES, work.split().bytesByNode().getOrDefault(environment.node(), 0L));
    }
  }

  private void mapAll() throws IOException, JobCodeException {
    Mapper<K1, V1, K2, V2> mapper = job.mapper();
    Context context = new Context();
    while (next()) {
      hasRecord = true;
      control.beat();
      inputRecords++;
      if (!badRecords.isEmpty() && badRecords.contains(new RecordPosition(reader.source(), reader.offsetBytes()))) {
        skippedRecords++;
      } else {
        map(mapper, context);
      }
      hasRecord = false;
      context.throwIfFailed();
    }
    try {
      mapper.finish(context);
    } catch (Throwable e) {
      throw failure(e, context);
    }
    context.throwIfFailed();
  }

  /** Adds the file's name, because the messages of the operating system do not contain it. */
  private boolean next() throws IOException {
    try {
      return reader.next();
    } catch (FileSystemException | OversizedRecordException | UnreadableInputException | ObjectException e) {
      throw e;
    } catch (IOException e) {
      throw new IOException("%s cannot be read: %s".formatted(reader.source(), e.getMessage()), e);
    }
  }

  private void map(Mapper<K1, V1, K2, V2> mapper, Context context) throws IOException, JobCodeException {
    try {
      mapper.map(reader.key(), reader.value(), context);
    } catch (Throwable e) {   // any error, even a stack overflow, counts as a failure on this record
      throw failure(e, context);
    }
  }

  private JobCodeException failure(Throwable thrown, Context context) throws IOException {
    context.throwIfFailed();
    return new JobCodeException(thrown, position());
  }

  /** Reading counts for 90% of the work, and the final sort for the rest. */
  @Override
  public double fraction() {
    return totalBytes == 0 ? 0 : 0.9 * reader.storedBytesRead() / totalBytes;
  }

  @Override
  public Counters counters() {
    counters.put(Counters.MAP_INPUT_RECORDS, inputRecords);
    counters.put(Counters.MAP_INPUT_BYTES, reader.bytesRead());
    counters.put(Counters.MAP_OUTPUT_RECORDS, sink.records() + mergedByScript());
    counters.put(Counters.MAP_OUTPUT_BYTES, sink.bytes());
    long skipped = skippedRecords + reader.skippedRecords();
    if (skipped > 0) {
      counters.put(Counters.SKIPPED_RECORDS, skipped);
    }
    if (reader.malformedRecords() > 0) {
      counters.put(Counters.MALFORMED_RECORDS, reader.malformedRecords());
    }
    return new Counters(counters);
  }

  /** A script combines the pairs before they reach the sink. */
  private long mergedByScript() {
    return work.spec().options().isStreaming()
        ? counters.getOrDefault(Counters.COMBINE_INPUT_RECORDS, 0L) - counters.getOrDefault(Counters.COMBINE_OUTPUT_RECORDS, 0L) : 0;
  }

  @Override
  public Optional<RecordPosition> position() {
    return hasRecord && !sink.isBusy() ? Optional.of(new RecordPosition(reader.source(), reader.offsetBytes())) : Optional.empty();
  }

  /** The context that the mapper uses. */
  private final class Context extends CodeContext<K2, V2> implements MapContext<K2, V2> {
    Context() {
      super(control, counters);
    }

    @Override
    void write(K2 key, V2 value) throws IOException {
      sink.emit(key, value);
    }

    @Override
    public String source() {
      return reader.source();
    }

    @Override
    public long offsetBytes() {
      return reader.offsetBytes();
    }
  }
}
