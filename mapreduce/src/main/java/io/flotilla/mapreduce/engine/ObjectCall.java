package io.flotilla.mapreduce.engine;

import io.flotilla.codec.Since;
import io.flotilla.mapreduce.job.ObjectPlace;
import io.flotilla.mapreduce.job.ObjectVersion;
import io.flotilla.mapreduce.objects.TaskObjects;
import java.util.Optional;

/** The calls of {@link TaskObjects} as messages from a child. A task reads one object at a time, and writes at most one. */
sealed interface ObjectCall {
  /** The most data in one message. */
  int BLOCK_BYTES = 256 * 1024;

  /** Answered by {@link Found}. */
  @Since(2)
  record Find(ObjectPlace place) implements ObjectCall {}

  /** Also closes the object that was read before. */
  @Since(2)
  record Open(ObjectVersion object, long firstByte) implements ObjectCall {}

  /** Answered by a {@link Block}, which is short only at the end. */
  @Since(2)
  record Read() implements ObjectCall {}

  @Since(2)
  record Create(ObjectPlace place, TaskObjects.Owned guard) implements ObjectCall {}

  @Since(2)
  record Write(byte[] bytes) implements ObjectCall {}

  @Since(2)
  record Commit() implements ObjectCall {}

  sealed interface Answer {}

  @Since(2)
  record Done() implements Answer {}

  @Since(2)
  record Found(Optional<TaskObjects.Owned> object) implements Answer {}

  @Since(2)
  record Block(byte[] bytes) implements Answer {}

  @Since(2)
  record Failed(String message, boolean isLasting) implements Answer {}
}
