package io.flotilla.mapreduce.engine;

import io.flotilla.mapreduce.api.Job;
import io.flotilla.mapreduce.api.Reducer;
import io.flotilla.mapreduce.job.AttemptId;
import io.flotilla.mapreduce.job.Counters;
import io.flotilla.mapreduce.job.MapOutput;
import io.flotilla.mapreduce.job.RecordPosition;
import io.flotilla.mapreduce.job.TaskOutcome;
import io.flotilla.mapreduce.job.TaskWork;
import io.flotilla.mapreduce.shuffle.FetchedSegment;
import io.flotilla.mapreduce.shuffle.Shuffle;
import io.flotilla.mapreduce.sort.CorruptSegmentException;
import io.flotilla.mapreduce.sort.Groups;
import io.flotilla.mapreduce.sort.KeyBytes;
import io.flotilla.mapreduce.sort.MergeCursor;
import io.flotilla.mapreduce.sort.RecordCursor;
import io.flotilla.mapreduce.sort.SegmentCursor;
import io.flotilla.mapreduce.sort.SegmentFile;
import io.flotilla.mapreduce.sort.SegmentFileWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** One attempt of a reduce task (§3.1 of the paper, steps 5 and 6): fetch, merge, reduce, commit. */
final class ReduceTask<K2, V2, K3, V3> implements AttemptControl.Source {
  private static final double FETCHED = 0.3;
  private static final int MAX_KEY_CHARACTERS = 200;

  private final TaskEnvironment environment;
  private final Job<?, ?, K2, V2, K3, V3> job;
  private final TaskWork.Reducing work;
  private final AttemptControl control;
  private final SortedMap<String, Long> counters = new TreeMap<>();
  private final Set<RecordPosition> badRecords;
  private final KeyBytes order;
  private final Path scratch;
  private final Shuffle shuffle;
  private Optional<Groups<K2, V2>> groups = Optional.empty();
  private Optional<PairSink<K3, V3>> output = Optional.empty();
  private boolean hasKey;
  private int merges;
  private long totalRecords;
  private long inputGroups;

  ReduceTask(TaskEnvironment environment, Job<?, ?, K2, V2, K3, V3> job, TaskWork.Reducing work, AttemptControl control)
      throws IOException {
    this.environment = environment;
    this.job = job;
    this.work = work;
    this.control = control;
    this.badRecords = new HashSet<>(work.badRecords());
    this.order = new KeyBytes(job.order());
    this.scratch = environment.folder().scratch(work.id());
    this.shuffle = new Shuffle(environment.folder(), environment.node(), work.id().task().number(), scratch, environment.settings().tls(),
        environment.floor().get());
  }

  TaskOutcome run() throws IOException, InterruptedException, JobCodeException {
    control.begin(this);
    try (shuffle) {
      shuffle.fetch(work.mapOutputs(), control::beat);
      if (!shuffle.lost().isEmpty()) {
        return new TaskOutcome.MapOutputLost(attempts(output -> shuffle.lost().containsKey(output.attempt().task().number())),
            String.join("; ", shuffle.lost().values()));
      }
      return reduceSegments();
    }
  }

  private TaskOutcome reduceSegments() throws IOException, JobCodeException {
    List<FetchedSegment> segments = new ArrayList<>(shuffle.segments());
    segments.removeIf(segment -> segment.segment().records() == 0);
    totalRecords = segments.stream().mapToLong(fetched -> fetched.segment().records()).sum();
    try {
      reduce(open(mergedDown(segments)));
    } catch (UncheckedIOException e) {
      return lostOrRethrown(e.getCause());
    } catch (IOException e) {
      return lostOrRethrown(e);
    }
    return new TaskOutcome.ReduceDone(counters());
  }

  /**
   * Reports all of this node's map outputs as lost if a local segment is corrupt. Local segments are checked only while they are merged, when
   * the corrupt one can no longer be identified.
   */
  private TaskOutcome lostOrRethrown(IOException e) throws IOException {
    if (!(e instanceof CorruptSegmentException)) {
      throw e;
    }
    List<AttemptId> local = attempts(output -> output.node().equals(environment.node()));
    if (local.isEmpty()) {
      throw e;
    }
    return new TaskOutcome.MapOutputLost(local, e.getMessage());
  }

  private List<AttemptId> attempts(Predicate<MapOutput> which) {
    return work.mapOutputs().stream().filter(which).map(MapOutput::attempt).toList();
  }

  /** Merges the smallest segments into larger ones until the rest can be merged at once. */
  private List<FetchedSegment> mergedDown(List<FetchedSegment> segments) throws IOException {
    int factor = environment.settings().mergeFactor();
    List<FetchedSegment> left = new ArrayList<>(segments);
    while (left.size() > factor) {
      left.sort(Comparator.comparingLong(fetched -> fetched.segment().lengthBytes()));
      List<FetchedSegment> smallest = left.subList(0, Math.min(factor, left.size() - factor + 1));
      FetchedSegment merged = merge(smallest);
      smallest.clear();
      left.add(merged);
    }
    return left;
  }

  private FetchedSegment merge(List<FetchedSegment> segments) throws IOException {
    Path path = scratch.resolve("merged-" + merges++);
    try (RecordCursor records = open(segments); SegmentFileWriter writer = new SegmentFileWriter(path, environment.floor().get())) {
      while (records.next()) {
        writer.append(records);
        control.beat();
      }
      writer.endSegment();
      SegmentFile file = writer.finish();
      for (FetchedSegment segment : segments) {
        if (segment.path().startsWith(scratch)) {
          Files.delete(segment.path());
        }
      }
      return new FetchedSegment(path, file.segments().getFirst());
    }
  }

  private RecordCursor open(List<FetchedSegment> segments) throws IOException {
    List<RecordCursor> cursors = new ArrayList<>();
    for (FetchedSegment segment : segments) {
      cursors.add(new SegmentCursor(segment.path(), segment.segment()));
    }
    return new MergeCursor(order, cursors);
  }

  private void reduce(RecordCursor merged) throws IOException, JobCodeException {
    try (merged;
        PairSink<K3, V3> written = new FinalOutput<>(job.output(), work, environment)) {
      output = Optional.of(written);
      Groups<K2, V2> found = new Groups<>(merged, order, job.keys(), job.values(), control::beat);
      groups = Optional.of(found);
      reduceAll(found, written);
      written.finish();
    }
  }

  private void reduceAll(Groups<K2, V2> found, PairSink<K3, V3> written) throws IOException, JobCodeException {
    Reducer<K2, V2, K3, V3> reducer = job.reducer();
    CodeContext<K3, V3> context = new CodeContext<>(control, counters) {
      @Override
      void write(K3 key, V3 value) throws IOException {
        written.emit(key, value);
      }
    };
    while (found.next()) {
      inputGroups++;
      if (!badRecords.isEmpty() && badRecords.contains(positionOf(found))) {
        counters.merge(Counters.SKIPPED_RECORDS, found.skipValues(), Long::sum);
      } else {
        hasKey = true;
        call(() -> reducer.reduce(found.key(), found.values(), context), context);
        hasKey = false;
      }
    }
    call(() -> reducer.finish(context), context);
  }

  private interface JobCode {
    void run() throws Exception;
  }

  private void call(JobCode code, CodeContext<K3, V3> context) throws IOException, JobCodeException {
    try {
      code.run();
    } catch (Throwable e) {   // any error, even a stack overflow, counts as a failure on this key
      context.throwIfFailed();
      groups.orElseThrow().throwIfFailed();
      throw new JobCodeException(e, position());
    }
    context.throwIfFailed();
  }

  @Override
  public double fraction() {
    double fetched = work.mapOutputs().isEmpty() ? 1 : (double) shuffle.fetchedCount() / work.mapOutputs().size();
    double reduced = totalRecords == 0 ? 0 : (double) groups.map(Groups::records).orElse(0L) / totalRecords;
    return FETCHED * fetched + (1 - FETCHED) * reduced;
  }

  @Override
  public Counters counters() {
    counters.put(Counters.SHUFFLE_BYTES, shuffle.remoteBytes());
    counters.put(Counters.REDUCE_MERGES, (long) merges);
    counters.put(Counters.REDUCE_INPUT_GROUPS, inputGroups);
    counters.put(Counters.REDUCE_INPUT_RECORDS, groups.map(Groups::records).orElse(0L));
    counters.put(Counters.REDUCE_OUTPUT_RECORDS, output.map(PairSink::records).orElse(0L));
    counters.put(Counters.REDUCE_OUTPUT_BYTES, output.map(PairSink::bytes).orElse(0L));
    return new Counters(counters);
  }

  @Override
  public Optional<RecordPosition> position() {
    return hasKey && !output.orElseThrow().isBusy() ? groups.map(this::positionOf) : Optional.empty();
  }

  /** Keys with the same text differ by a hash. Otherwise they would be skipped together. */
  private RecordPosition positionOf(Groups<K2, V2> found) {
    K2 key = found.key();
    String text = key instanceof byte[] bytes ? new String(bytes, StandardCharsets.UTF_8) : String.valueOf(key);
    int[] start = text.codePoints().limit(MAX_KEY_CHARACTERS).toArray();
    byte[] shown = new String(start, 0, start.length).getBytes(StandardCharsets.UTF_8);
    boolean isExact = key instanceof Long || Arrays.equals(shown, 0, shown.length, found.keyArray(), 0, found.keyLength());
    return new RecordPosition(new String(shown, StandardCharsets.UTF_8),
        isExact ? 0 : KeyBytes.hash(found.keyArray(), 0, found.keyLength()) >>> 1);
  }
}
