package io.flotilla.mapreduce.io;

import io.flotilla.mapreduce.api.OutputFormat;
import io.flotilla.mapreduce.job.DiskFloor;
import io.flotilla.mapreduce.job.JobSpec;
import io.flotilla.mapreduce.job.ObjectPlace;
import io.flotilla.mapreduce.job.TablePlace;
import io.flotilla.mapreduce.job.TaskWork;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The output of one attempt of a reduce task or a map-only task. Without a commit, a file output leaves nothing behind. Records in the store remain there. */
public interface RecordOutput<K, V> extends AutoCloseable {
  void write(K key, V value) throws IOException;

  /** Makes the records a durable part of the job's output. If another attempt has already committed, its equal part is kept. */
  void commit() throws IOException;

  /** Total size of keys and values, or of lines. */
  long bytesWritten();

  @Override
  void close() throws IOException;

  /**
   * Opens the output of an attempt.
   *
   * @param maxValueBytes a larger value is not even sent to the store
   * @throws IOException if the output cannot be written, for example because the job has ended and its temporary folder is gone
   */
  static <K, V> RecordOutput<K, V> open(OutputFormat<K, V> format, TaskWork work, Optional<RecordStore> store, DiskFloor floor,
      int maxValueBytes) throws IOException {
    String output = work.spec().output();
    if (JobSpec.isPath(output)) {
      return new FilePart<>(format, new OutputFolder(Path.of(output)), work.id(), floor);
    }
    RecordStore target = store.orElseThrow(() -> new IOException("the store cannot be reached from here"));
    Optional<ObjectPlace> folder = ObjectPlace.of(output);
    if (folder.isPresent()) {
      return new ObjectPart<>(format, target.objects(), folder.get(), work.id().task());
    }
    if (output.startsWith(JobSpec.TABLE)) {
      long submittedMillis = work instanceof TaskWork.MapOnlyWork map ? map.submittedMillis() : ((TaskWork.TableWork) work).submittedMillis();
      TablePlace place = TablePlace.of(output).orElseThrow();
      return StoreOutput.toColumn(format, target.table(place), place.column().orElseThrow(), TimeUnit.MILLISECONDS.toMicros(submittedMillis), maxValueBytes);
    }
    return StoreOutput.toKeys(format, new KeyLists(RecordStore.prefixOf(output).orElseThrow(), work.id().task().jobId(), target), maxValueBytes);
  }
}
