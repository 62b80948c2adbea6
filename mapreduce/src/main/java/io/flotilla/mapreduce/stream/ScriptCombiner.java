package io.flotilla.mapreduce.stream;

import io.flotilla.mapreduce.api.ByteSink;
import io.flotilla.mapreduce.api.Bytes;
import io.flotilla.mapreduce.api.Codecs;
import io.flotilla.mapreduce.api.KeyOrder;
import io.flotilla.mapreduce.api.TaskContext;
import io.flotilla.mapreduce.job.Counters;
import io.flotilla.mapreduce.sort.Groups;
import io.flotilla.mapreduce.sort.KeyBytes;
import io.flotilla.mapreduce.sort.SortBuffer;
import java.io.IOException;
import java.util.Optional;

/**
 * Collects the pairs of a mapper, and passes each full buffer through the combiner, sorted by key. A {@code Combiner} would not
 * do, because it must answer for one key before it gets the next.
 */
final class ScriptCombiner implements Script.Pairs {
  private static final KeyBytes ORDER = new KeyBytes(KeyOrder.BYTES);

  private final Scripts scripts;
  private final String command;
  private final TaskContext<Bytes, Bytes> context;
  private final SortBuffer buffer;
  private final ByteSink valueBytes = new ByteSink();

  ScriptCombiner(Scripts scripts, String command, TaskContext<Bytes, Bytes> context) {
    this.scripts = scripts;
    this.command = command;
    this.context = context;
    this.buffer = new SortBuffer(ORDER, 1, scripts.settings().sortBufferBytes() / 2); // The task has its own buffer too.
  }

  @Override
  public void accept(Bytes key, Bytes value) throws IOException {
    if (!buffer.hasRoomFor(key.length(), value.length(), 0)) {
      flush();
    }
    valueBytes.clear();
    valueBytes.write(value.array(), value.from(), value.length());
    buffer.append(0, key.array(), key.from(), key.length(), valueBytes.array(), valueBytes.length());
  }

  void flush() throws IOException {
    if (buffer.isEmpty()) {
      return;
    }
    context.count(Counters.COMBINE_INPUT_RECORDS, buffer.records());
    Script script = scripts.start("combiner", command, Optional.empty(), context, (key, value) -> {
      context.emit(key, value);
      context.count(Counters.COMBINE_OUTPUT_RECORDS, 1);
    });
    Groups<Bytes, Bytes> groups = new Groups<>(buffer.sort().partition(0), ORDER, Codecs.view(), Codecs.view(), scripts.beat());
    while (groups.next()) {
      script.writeGroup(groups.key(), groups.values());
    }
    script.finish();
    buffer.clear();
  }
}
