package io.flotilla.mapreduce.stream;

import io.flotilla.mapreduce.api.Bytes;
import io.flotilla.mapreduce.api.Codec;
import io.flotilla.mapreduce.api.Codecs;
import io.flotilla.mapreduce.api.InputFormat;
import io.flotilla.mapreduce.api.Job;
import io.flotilla.mapreduce.api.MapContext;
import io.flotilla.mapreduce.api.Mapper;
import io.flotilla.mapreduce.api.OutputFormat;
import io.flotilla.mapreduce.api.Reducer;
import io.flotilla.mapreduce.api.TaskContext;
import io.flotilla.mapreduce.job.JobOptions;
import io.flotilla.mapreduce.job.JobSpec;
import io.flotilla.mapreduce.job.MapReduceSettings;
import io.flotilla.mapreduce.job.TaskWork;
import java.io.IOException;
import java.util.Iterator;
import java.util.Optional;

/** One attempt of a job whose mapper, combiner and reducer are commands. A command starts with its first line of input. */
public final class StreamJob implements Job<Long, Bytes, Bytes, Bytes, Bytes, Bytes> {
  private final JobOptions options;
  private final Scripts scripts;

  /** {@code beat} runs whenever a command shows a sign of life. */
  public StreamJob(TaskWork work, MapReduceSettings settings, Runnable beat) {
    this.options = work.spec().options();
    this.scripts = new Scripts(work, settings, beat);
  }

  @Override
  public InputFormat<Long, Bytes> input() {
    return InputFormat.rawLines();
  }

  @Override
  public Mapper<Long, Bytes, Bytes, Bytes> mapper() {
    return new ScriptMapper();
  }

  @Override
  public Codec<Bytes> keys() {
    return Codecs.view();
  }

  @Override
  public Codec<Bytes> values() {
    return Codecs.view();
  }

  @Override
  public Reducer<Bytes, Bytes, Bytes, Bytes> reducer() {
    if (options.reducer().isPresent()) {
      return new ScriptReducer();
    }
    return (key, values, context) -> values.forEachRemaining(value -> context.emit(key, value));
  }

  @Override
  public OutputFormat<Bytes, Bytes> output() {
    return OutputFormat.text();
  }

  /** Small files share a task, but each gets its own process, because a variable names the file. */
  private final class ScriptMapper implements Mapper<Long, Bytes, Bytes, Bytes> {
    private Optional<Script> script = Optional.empty();
    private Optional<ScriptCombiner> combiner = Optional.empty();
    private String file = "";

    @Override
    public void map(Long offset, Bytes line, MapContext<Bytes, Bytes> context) throws IOException {
      String source = fileOf(context.source());
      if (!source.equals(file)) {
        file = source;
        restart(context);
      }
      script.orElseThrow().writeLine(line);
    }

    /** A process for each key or row would be far too slow. */
    private static String fileOf(String source) {
      if (source.startsWith(JobSpec.STORE)) {
        return JobSpec.STORE;
      }
      return source.startsWith(JobSpec.TABLE) ? source.substring(0, source.indexOf('/')) : source;
    }

    private void restart(MapContext<Bytes, Bytes> context) throws IOException {
      if (script.isPresent()) {
        script.get().finish();
      } else {
        combiner = options.combiner().map(command -> new ScriptCombiner(scripts, command, context));
      }
      Script.Pairs pairs = combiner.isPresent() ? combiner.get() : context::emit;
      script = Optional.of(scripts.start("mapper", options.mapper().orElseThrow(), Optional.of(file), context, pairs));
    }

    @Override
    public void finish(MapContext<Bytes, Bytes> context) throws IOException {
      if (script.isPresent()) {
        script.get().finish();
      }
      if (combiner.isPresent()) {
        combiner.get().flush();
      }
    }
  }

  private final class ScriptReducer implements Reducer<Bytes, Bytes, Bytes, Bytes> {
    private Optional<Script> script = Optional.empty();

    @Override
    public void reduce(Bytes key, Iterator<Bytes> values, TaskContext<Bytes, Bytes> context) throws IOException {
      if (script.isEmpty()) {
        script = Optional.of(scripts.start("reducer", options.reducer().orElseThrow(), Optional.empty(), context, context::emit));
      }
      script.get().writeGroup(key, values);
    }

    @Override
    public void finish(TaskContext<Bytes, Bytes> context) throws IOException {
      if (script.isPresent()) {
        script.get().finish();
      }
    }
  }
}
