package io.flotilla.mapreduce.io;

import io.flotilla.mapreduce.job.JobRefusedException;
import io.flotilla.mapreduce.job.ObjectPlace;
import io.flotilla.mapreduce.objects.JobObjects;
import io.flotilla.mapreduce.objects.ObjectException;
import io.flotilla.mapreduce.objects.TaskObjects;
import java.util.Optional;

/**
 * A folder of the file store with the parts of a job's output. Each object carries the id of its job, so a job never adopts or
 * deletes another's. While the job runs, the object {@code _temporary} guards all its writes. So a late attempt or a deposed
 * coordinator adds nothing after the job has ended.
 */
record OutputObjects(ObjectPlace folder, JobObjects objects) implements JobOutput {
  private static final String TEMPORARY = "_temporary";
  private static final String SUCCESS = "_SUCCESS";

  static TaskObjects.Owned guardOf(TaskObjects objects, ObjectPlace folder, String jobId) throws ObjectException {
    ObjectPlace guard = folder.resolve(TEMPORARY);
    return findOwn(objects, guard, jobId).orElseThrow(() -> ObjectException.changed(guard));
  }

  /** Checks a guarded write. An equal object from an earlier attempt is just as good. */
  static void requireWritten(TaskObjects objects, ObjectPlace place, TaskObjects.Owned guard) throws ObjectException {
    TaskObjects.Owned written = objects.find(place).orElseThrow(() -> ObjectException.changed(guard.object().place()));
    if (!written.jobId().equals(guard.jobId())) {
      throw new ObjectException("%s exists already, and this job has not written it".formatted(place), true);
    }
  }

  @Override
  public void requireAvailable() throws JobRefusedException, ObjectException {
    if (isTaken()) {
      throw conflict();
    }
    var _ = objects.find(folder.resolve("part-r-00000")); // Refuses a key that is too long now, and not after all map tasks.
  }

  @Override
  public void prepare(String jobId) throws JobRefusedException, ObjectException {
    if (!isTaken()) {
      objects.mark(folder.resolve(TEMPORARY), jobId, Optional.empty());
      if (has(SUCCESS, jobId)) { // This coordinator was paused and deposed, and the next one has finished the job.
        deleteOwn(folder.resolve(TEMPORARY), jobId);
      }
    }
    if (!has(TEMPORARY, jobId)) {
      throw conflict();
    }
  }

  @Override
  public void commit(String jobId) throws ObjectException {
    Optional<TaskObjects.Owned> guard = findOwn(objects, folder.resolve(TEMPORARY), jobId);
    if (guard.isPresent()) {
      objects.mark(folder.resolve(SUCCESS), jobId, Optional.of(guard.get().object()));
      requireWritten(objects, folder.resolve(SUCCESS), guard.get());
      objects.delete(guard.get().object());
    } else if (!has(SUCCESS, jobId)) {
      throw ObjectException.changed(folder.resolve(TEMPORARY));
    }
  }

  /** The guard goes before the listing. Otherwise a late attempt could add a part that the listing lacks. */
  @Override
  public void abort(String jobId) throws ObjectException {
    boolean isCommitted = !has(TEMPORARY, jobId) && has(SUCCESS, jobId);
    if (isCommitted) {
      return;
    }
    deleteOwn(folder.resolve(SUCCESS), jobId); // Otherwise an interrupted abort would look like a commit.
    deleteOwn(folder.resolve(TEMPORARY), jobId);
    deleteOwn(folder.resolve(SUCCESS), jobId); // A deposed coordinator may have written it in between.
    for (ObjectPlace part : objects.list(folder.resolve("part-"), this::isPart, Integer.MAX_VALUE)) {
      deleteOwn(part, jobId);
    }
  }

  private boolean isPart(ObjectPlace place) {
    return place.key().substring(folder.asFolder().key().length()).matches("part-[mr]-\\d{5}");
  }

  private boolean isTaken() throws ObjectException {
    return (!folder.isFolder() && objects.find(folder).isPresent()) || objects.hasObjectsIn(folder);
  }

  private JobRefusedException conflict() {
    return new JobRefusedException(JobRefusedException.Reason.CONFLICT,
        "the output %s exists already; name a folder that does not".formatted(folder));
  }

  private boolean has(String name, String jobId) throws ObjectException {
    return findOwn(objects, folder.resolve(name), jobId).isPresent();
  }

  private void deleteOwn(ObjectPlace place, String jobId) throws ObjectException {
    Optional<TaskObjects.Owned> own = findOwn(objects, place, jobId);
    if (own.isPresent()) {
      objects.delete(own.get().object());
    }
  }

  private static Optional<TaskObjects.Owned> findOwn(TaskObjects objects, ObjectPlace place, String jobId) throws ObjectException {
    return objects.find(place).filter(found -> found.jobId().equals(jobId));
  }
}
