package io.flotilla.mapreduce.engine;

import io.flotilla.mapreduce.api.Job;
import io.flotilla.mapreduce.api.MapContext;
import io.flotilla.mapreduce.api.Mapper;
import io.flotilla.mapreduce.io.OversizedRecordException;
import io.flotilla.mapreduce.io.RecordReader;
import io.flotilla.mapreduce.io.UnreadableInputException;
import io.flotilla.mapreduce.job.Counters;
import io.flotilla.mapreduce.job.InputRange;
import io.flotilla.mapreduce.job.RecordPosition;
import io.flotilla.mapreduce.job.TaskOutcome;
import io.flotilla.mapreduce.job.TaskWork;
import io.flotilla.mapreduce.objects.ObjectException;
import io.flotilla.mapreduce.sort.SegmentFile;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** One attempt of a map task (§3.1 of the paper, steps 3 and 4). */
final class MapTask<K1, V1, K2, V2> implements AttemptControl.Source {
  private final TaskEnvironment environment;
  private final Job<K1, V1, K2, V2, ?, ?> job;
  private final TaskWork.MapWork work;
  private final AttemptControl control;
  private final SortedMap<String, Long> counters = new TreeMap<>();
  private final Set<RecordPosition> badRecords;
  private final RecordReader<K1, V1> reader;
  private final MapOutputCollector<K2, V2> collector;
  private final long totalBytes;
  private boolean hasRecord;
  private long inputRecords;
  private long skippedRecords;

  MapTask(TaskEnvironment environment, Job<K1, V1, K2, V2, ?, ?> job, TaskWork.MapWork work, AttemptControl control) throws IOException {
    this.environment = environment;
    this.job = job;
    this.work = work;
    this.control = control;
    this.badRecords = new HashSet<>(work.badRecords());
    this.reader = RecordReader.open(job.input(), work.split().ranges(), environment.settings(), environment.store());
    this.collector = new MapOutputCollector<>(job, environment, control, counters, environment.folder().scratch(work.id()),
        new PartitionChooser<>(job.partitioner(), work.boundaries(), work.reducers()), work.reducers());
    this.totalBytes = work.split().objectBytes() + work.split().ranges().stream()
        .mapToLong(range -> range instanceof InputRange.FileRange file ? file.lengthBytes() : 0).sum();
  }

  TaskOutcome run() throws IOException, JobCodeException {
    control.begin(this);
    countLocalBytes();
    try (reader) {
      mapAll();
      SegmentFile output = collector.finish(environment.folder().mapOutput(work.id()));
      control.beat();
      return new TaskOutcome.MapDone(counters(), output.segmentBytes());
    }
  }

  private void countLocalBytes() {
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
    }
    hasRecord = false;
    try {
      mapper.finish(context);
    } catch (Throwable e) {
      throw JobCodeException.of(e, position());
    }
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
      throw JobCodeException.of(e, position());
    }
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
    collector.countTo(counters);
    long skipped = skippedRecords + reader.skippedRecords();
    if (skipped > 0) {
      counters.put(Counters.SKIPPED_RECORDS, skipped);
    }
    if (reader.malformedRecords() > 0) {
      counters.put(Counters.MALFORMED_RECORDS, reader.malformedRecords());
    }
    return new Counters(counters);
  }

  @Override
  public Optional<RecordPosition> position() {
    return hasRecord ? Optional.of(new RecordPosition(reader.source(), reader.offsetBytes())) : Optional.empty();
  }

  /** The context that the mapper uses. */
  private final class Context implements MapContext<K2, V2> {
    @Override
    public void emit(K2 key, V2 value) {
      control.beat();
      try {
        collector.emit(key, value);
      } catch (IOException e) {
        throw new OutputException(e);
      }
    }

    @Override
    public void count(String name, long delta) {
      counters.merge(name, delta, Long::sum);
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
