package io.flotilla.mapreduce.io;

import io.flotilla.mapreduce.api.OutputFormat;
import io.flotilla.mapreduce.job.ObjectPlace;
import io.flotilla.mapreduce.job.TaskId;
import io.flotilla.mapreduce.objects.ObjectException;
import io.flotilla.mapreduce.objects.TaskObjects;
import java.io.IOException;

/** One part of {@link OutputObjects}. Its bytes go straight to the store, and one command names them. The first attempt wins. */
final class ObjectPart<K, V> extends LinePart<K, V> {
  private final TaskObjects objects;
  private final ObjectPlace place;
  private final TaskObjects.Owned guard;
  private final TaskObjects.NewObject part;

  ObjectPart(OutputFormat<K, V> format, TaskObjects objects, ObjectPlace folder, TaskId task) throws ObjectException {
    super(format);
    this.objects = objects;
    this.place = folder.resolve(task.partName());
    this.guard = OutputObjects.guardOf(objects, folder, task.jobId());
    this.part = objects.create(place, guard);
  }

  @Override
  void store(byte[] block, int length) throws ObjectException {
    part.write(block, length);
  }

  @Override
  public void commit() throws IOException {
    flush();
    part.commit();
    OutputObjects.requireWritten(objects, place, guard);
  }

  @Override
  public void close() {
    part.close();
  }
}
