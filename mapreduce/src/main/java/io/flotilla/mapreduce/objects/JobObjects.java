package io.flotilla.mapreduce.objects;

import io.flotilla.mapreduce.job.ObjectPlace;
import io.flotilla.mapreduce.job.ObjectVersion;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** What the coordinator also needs, to plan a job and to manage its output. Each call may be repeated. Thread-safe. */
public interface JobObjects extends TaskObjects {
  /** Adjacent bytes of an object, and the nodes that store them. */
  record Extent(long lengthBytes, Set<String> nodes) {}

  /** {@code head} has the first bytes, which show the kind of the file. */
  record Layout(ObjectVersion object, byte[] head, List<Extent> extents) {}

  /** The first objects that begin with the prefix and are wanted, in the order of their keys. */
  List<ObjectPlace> list(ObjectPlace prefix, Predicate<ObjectPlace> isWanted, int limit) throws ObjectException;

  default boolean hasObjectsIn(ObjectPlace folder) throws ObjectException {
    return !list(folder.asFolder(), _ -> true, 1).isEmpty();
  }

  Layout layoutOf(ObjectPlace place) throws ObjectException;

  /** Creates an empty object of this job. Does nothing if the name is taken, or if the guard has changed. */
  void mark(ObjectPlace place, String jobId, Optional<ObjectVersion> guard) throws ObjectException;

  /** Does nothing if the object has been replaced or deleted. */
  void delete(ObjectVersion object) throws ObjectException;
}
