package io.flotilla.scenarios.jobs;

import io.flotilla.mapreduce.api.Codec;
import io.flotilla.mapreduce.api.Codecs;
import io.flotilla.mapreduce.api.Combiner;
import io.flotilla.mapreduce.api.InputFormat;
import io.flotilla.mapreduce.api.Job;
import io.flotilla.mapreduce.api.MapContext;
import io.flotilla.mapreduce.api.Mapper;
import io.flotilla.mapreduce.api.OutputFormat;
import io.flotilla.mapreduce.api.Reducer;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Counts equal lines, as awkwardly as its parameters say. Each parameter is a number, and is 0 by default. The mapper throws at
 * the line "bad", and the reducer at the key "poison".
 */
public final class Unruly implements Job<Long, String, String, byte[], String, Long> {
  private Map<String, String> params = Map.of();

  @Override
  public void configure(SortedMap<String, String> given) {
    params = given;
  }

  private int number(String name) {
    return Integer.parseInt(params.getOrDefault(name, "0"));
  }

  @Override
  public InputFormat<Long, String> input() {
    return InputFormat.lines();
  }

  @Override
  public Mapper<Long, String, String, byte[]> mapper() {
    return (offset, line, context) -> {
      throwIf(line.equals("bad"));
      if (offset == 0) {
        count(context);
      }
      try {
        context.emit(" ".repeat(number("key-bytes")) + line, new byte[number("value-bytes")]);
      } catch (RuntimeException e) {
        if (number("swallows") == 0) {
          throw e;
        }
      }
    };
  }

  private void count(MapContext<String, byte[]> context) {
    String scope = number("counters-by-file") == 0 ? "" : Path.of(context.source()).getFileName().toString();
    for (int counter = 0; counter < number("counters"); counter++) {
      context.count(scope + "c".repeat(200) + counter, 1);
    }
  }

  @Override
  public Optional<Combiner<String, byte[]>> combiner() {
    if (number("combines") == 0) {
      return Optional.empty();
    }
    return Optional.of((key, values, out) -> {
      throwIf(key.strip().equals("uncombinable"));
      values.forEachRemaining(value -> {
        pause("combine-millis");
        out.accept(value);
      });
    });
  }

  @Override
  public Reducer<String, byte[], String, Long> reducer() {
    return (key, values, context) -> {
      throwIf(key.strip().equals("poison"));
      long count = 0;
      for (; values.hasNext(); count++) {
        values.next();
        pause("reduce-millis");
      }
      context.emit(key.strip(), count);
    };
  }

  private void pause(String millis) {
    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(number(millis)));
  }

  private void throwIf(boolean isDue) {
    if (isDue) {
      throw new IllegalStateException("on purpose" + "!".repeat(number("message-bytes")));
    }
  }

  @Override
  public boolean totalOrder() {
    return number("sorts") > 0;
  }

  @Override
  public Codec<String> keys() {
    return Codecs.TEXT;
  }

  @Override
  public Codec<byte[]> values() {
    return Codecs.BYTES;
  }

  @Override
  public OutputFormat<String, Long> output() {
    return OutputFormat.text();
  }
}
