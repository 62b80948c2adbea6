package io.flotilla.mapreduce.engine;

import io.flotilla.mapreduce.api.ByteSink;
import io.flotilla.mapreduce.api.Codec;
import io.flotilla.mapreduce.api.Job;
import io.flotilla.mapreduce.api.KeyOrder;
import io.flotilla.mapreduce.api.MapContext;
import io.flotilla.mapreduce.api.Mapper;
import io.flotilla.mapreduce.api.RowJob;
import io.flotilla.mapreduce.io.Decoding;
import io.flotilla.mapreduce.io.RecordReader;
import io.flotilla.mapreduce.io.RecordStore;
import io.flotilla.mapreduce.io.UnreadableInputException;
import io.flotilla.mapreduce.job.InputRange;
import io.flotilla.mapreduce.job.JobProbe;
import io.flotilla.mapreduce.job.JobRefusedException;
import io.flotilla.mapreduce.job.JobSpec;
import io.flotilla.mapreduce.job.MapReduceSettings;
import io.flotilla.mapreduce.job.TablePlace;
import io.flotilla.mapreduce.objects.ObjectException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Runs the job's class in this JVM. */
public final class LocalJobProbe implements JobProbe {
  /** The sample goes to the node's heap, so both its keys and their number are limited. */
  private static final int MAX_KEY_BYTES = 256;
  private static final int MAX_KEYS_PER_RANGE = 200;

  private final MapReduceSettings settings;
  private final Optional<RecordStore> store;
  private final TaskExecution.JobLoader loader;

  public LocalJobProbe(MapReduceSettings settings, Optional<RecordStore> store, TaskExecution.JobLoader loader) {
    this.settings = settings;
    this.store = store;
    this.loader = loader;
  }

  @Override
  public Traits traits(JobSpec spec) throws JobRefusedException {
    if (spec.options().isStreaming()) {
      requireFittingInput(spec.withoutOptions(), false);
      return new Traits(true, false);
    }
    Job<?, ?, ?, ?, ?, ?> job = loader.load(spec);
    requireFittingInput(spec, job instanceof RowJob);
    try {
      if (job.totalOrder() && (job.partitioner().isPresent() || !job.order().equals(KeyOrder.BYTES))) {
        throw JobRefusedException.invalid("job %s has a total order, so it must use KeyOrder.BYTES and no partitioner".formatted(spec.job()));
      }
      return new Traits(job.input().cutsFiles(), job.totalOrder());
    } catch (RuntimeException | LinkageError e) {
      throw JobRefusedException.invalid("job %s fails: %s".formatted(spec.job(), JobCodeException.describe(e)));
    }
  }

  /** Only a {@link RowJob} can decode whole rows, and it can read nothing else. */
  private static void requireFittingInput(JobSpec spec, boolean readsRows) throws JobRefusedException {
    for (String input : spec.input()) {
      boolean hasRows = TablePlace.of(input).filter(place -> place.column().isEmpty()).isPresent();
      if (hasRows != readsRows) {
        throw JobRefusedException.invalid(readsRows
            ? "job %s reads whole rows, so the input \"%s\" must be table:TABLE".formatted(spec.job(), input)
            : "job %s is not a RowJob, so the input \"%s\" must name a column: table:TABLE/FAMILY:QUALIFIER".formatted(spec.job(), input));
      }
    }
  }

  @Override
  public List<byte[]> sampleKeys(JobSpec spec, List<InputRange> ranges, int recordsPerRange) throws JobRefusedException {
    return sample(loader.load(spec), spec, ranges, recordsPerRange);
  }

  private <K1, V1, K2, V2> List<byte[]> sample(Job<K1, V1, K2, V2, ?, ?> job, JobSpec spec, List<InputRange> ranges, int recordsPerRange)
      throws JobRefusedException {
    List<byte[]> keys = new ArrayList<>();
    for (InputRange range : ranges) {
      try (RecordReader<K1, V1> reader = RecordReader.open(job.input(), List.of(range), Decoding.of(job, spec), settings, store)) {
        Mapper<K1, V1, K2, V2> mapper = job.mapper();
        SampleContext<K1, V1, K2, V2> context = new SampleContext<>(job.keys(), reader, keys, keys.size() + MAX_KEYS_PER_RANGE);
        for (int i = 0; i < recordsPerRange && reader.next(); i++) {
          mapper.map(reader.key(), reader.value(), context);
        }
      } catch (UnreadableInputException | ObjectException e) {
        throw JobRefusedException.invalid(e.getMessage());
      } catch (Exception | LinkageError | StackOverflowError e) {
        throw JobRefusedException.invalid("job %s cannot be sampled for its total order: %s".formatted(spec.job(), JobCodeException.describe(e)));
      }
    }
    return keys;
  }

  /** Collects the emitted keys and ignores everything else. */
  private record SampleContext<K1, V1, K2, V2>(Codec<K2> codec, RecordReader<K1, V1> reader, List<byte[]> keys, int maxKeys)
      implements MapContext<K2, V2> {
    @Override
    public void emit(K2 key, V2 value) {
      if (keys.size() < maxKeys) {
        ByteSink sink = new ByteSink();
        codec.encode(key, sink);
        keys.add(Arrays.copyOf(sink.array(), Math.min(sink.length(), MAX_KEY_BYTES)));
      }
    }

    @Override
    public void count(String name, long delta) {}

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
