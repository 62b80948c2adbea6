package io.flotilla.mapreduce.engine;

import io.flotilla.mapreduce.api.OutputFormat;
import io.flotilla.mapreduce.io.RecordOutput;
import io.flotilla.mapreduce.job.TaskWork;
import java.io.IOException;
import java.util.List;

/** Writes pairs to the task's part of the job's output. */
final class FinalOutput<K, V> implements PairSink<K, V> {
  private final RecordOutput<K, V> output;
  private boolean isWriting;
  private long records;

  FinalOutput(OutputFormat<K, V> format, TaskWork work, TaskEnvironment environment) throws IOException {
    output = RecordOutput.open(format, work, environment.store(), environment.floor().get(),
        environment.settings().scheduling().maxMessageBytes());
  }

  @Override
  public void emit(K key, V value) throws IOException {
    isWriting = true;
    try {
      output.write(key, value);
    } finally {
      isWriting = false;
    }
    records++;
  }

  @Override
  public boolean isBusy() {
    return isWriting;
  }

  @Override
  public long records() {
    return records;
  }

  @Override
  public long bytes() {
    return output.bytesWritten();
  }

  @Override
  public List<Long> finish() throws IOException {
    output.commit();
    return List.of();
  }

  @Override
  public void close() throws IOException {
    output.close();
  }
}
