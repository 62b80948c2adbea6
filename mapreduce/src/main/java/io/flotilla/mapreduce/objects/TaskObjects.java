package io.flotilla.mapreduce.objects;

import io.flotilla.codec.Since;
import io.flotilla.mapreduce.job.ObjectPlace;
import io.flotilla.mapreduce.job.ObjectVersion;
import java.io.InputStream;
import java.util.Optional;

/** What a task does with objects, in a node or in a child. All calls block. Streams also fail with an {@link ObjectException}. */
public interface TaskObjects {
  /** {@code jobId} is empty unless a job has written the object. */
  @Since(2)
  record Owned(ObjectVersion object, String jobId) {}

  /** A new object. Without a commit, it leaves nothing behind. */
  interface NewObject extends AutoCloseable {
    void write(byte[] bytes, int length) throws ObjectException;

    /** Names the bytes in one step. Does nothing if the name is taken, or if the guard has changed. */
    void commit() throws ObjectException;

    @Override
    void close();
  }

  /** Empty if the bucket lacks this key. */
  Optional<Owned> find(ObjectPlace place) throws ObjectException;

  /** Reads up to the version's size. Fails if the object has been replaced or deleted. */
  InputStream read(ObjectVersion object, long firstByte) throws ObjectException;

  /** Begins an object that belongs to the same job as the guard. */
  NewObject create(ObjectPlace place, Owned guard) throws ObjectException;
}
