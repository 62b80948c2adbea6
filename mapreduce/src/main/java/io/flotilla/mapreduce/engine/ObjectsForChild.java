package io.flotilla.mapreduce.engine;

import io.flotilla.mapreduce.objects.ObjectException;
import io.flotilla.mapreduce.objects.TaskObjects;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/** The objects that a node has opened for one request to a child. One thread uses it. */
final class ObjectsForChild implements AutoCloseable {
  private final TaskObjects objects;
  private InputStream input = InputStream.nullInputStream();
  private Optional<TaskObjects.NewObject> output = Optional.empty();

  ObjectsForChild(TaskObjects objects) {
    this.objects = objects;
  }

  ObjectCall.Answer answer(ObjectCall call) throws IOException {
    try {
      return carryOut(call);
    } catch (ObjectException e) {
      return new ObjectCall.Failed(e.getMessage(), e.isLasting());
    }
  }

  private ObjectCall.Answer carryOut(ObjectCall call) throws IOException {
    switch (call) {
      case ObjectCall.Find(var place) -> {
        return new ObjectCall.Found(objects.find(place));
      }
      case ObjectCall.Open(var object, var firstByte) -> {
        input.close();
        input = objects.read(object, firstByte);
      }
      case ObjectCall.Read _ -> {
        return new ObjectCall.Block(input.readNBytes(ObjectCall.BLOCK_BYTES));
      }
      case ObjectCall.Create(var place, var guard) -> output = Optional.of(objects.create(place, guard));
      case ObjectCall.Write(var bytes) -> output.orElseThrow().write(bytes, bytes.length);
      case ObjectCall.Commit _ -> output.orElseThrow().commit();
    }
    return new ObjectCall.Done();
  }

  @Override
  public void close() throws IOException {
    output.ifPresent(TaskObjects.NewObject::close);
    input.close();
  }
}
