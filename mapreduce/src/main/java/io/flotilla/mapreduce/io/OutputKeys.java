package io.flotilla.mapreduce.io;

import io.flotilla.mapreduce.job.JobRefusedException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Keys of the store with a prefix. While the job runs, the key {@code PREFIX_temporary} holds the job's id.
 *
 * @param listsKeys whether the tasks keep {@link KeyLists}. Without them, the keys of a failed job stay
 */
public record OutputKeys(String prefix, RecordStore store, boolean listsKeys) implements JobOutput {
  static final String MARKER = "_temporary";

  @Override
  public void requireAvailable() throws JobRefusedException, IOException {
    if (!store.isEmpty(prefix, RecordStore.afterPrefix(prefix))) {
      throw new JobRefusedException(JobRefusedException.Reason.CONFLICT,
          "the store has keys that begin with \"%s\" already; choose an unused prefix".formatted(prefix));
    }
  }

  @Override
  public void prepare(String jobId) throws JobRefusedException, IOException {
    if (!isOurs(jobId)) {
      acquire(jobId);
    }
    if (listsKeys) {
      new KeyLists(prefix, jobId, store).open();
    }
  }

  private void acquire(String jobId) throws JobRefusedException, IOException {
    requireAvailable();
    store.putIfAbsent(marker(), jobId.getBytes(StandardCharsets.UTF_8));
    // A deposed coordinator may have been paused since its check, while the next one has finished the job.
    if (listsKeys && hasKeysBesidesMarker()) {
      new KeyLists(prefix, jobId, store).deleteMarkerUnlessOpen();
    }
    if (!isOurs(jobId)) {
      throw new JobRefusedException(JobRefusedException.Reason.CONFLICT,
          "another job or client writes to keys that begin with \"%s\"".formatted(prefix));
    }
  }

  private boolean hasKeysBesidesMarker() throws IOException {
    return !store.isEmpty(prefix, marker()) || !store.isEmpty(marker() + '\0', RecordStore.afterPrefix(prefix));
  }

  @Override
  public void commit(String jobId) throws IOException {
    if (isOurs(jobId)) {
      new KeyLists(prefix, jobId, store).close();
    }
    release(jobId);
  }

  @Override
  public void abort(String jobId) throws IOException {
    if (isOurs(jobId)) {
      new KeyLists(prefix, jobId, store).closeAndDeleteKeys();
    }
    release(jobId);   // last, so that an interrupted abort can be repeated
  }

  /** After a pause of this coordinator, the marker may be that of a later job. */
  private void release(String jobId) throws IOException {
    boolean _ = store.deleteIf(marker(), found -> Arrays.equals(found.value(), jobId.getBytes(StandardCharsets.UTF_8)));
    new KeyLists(prefix, jobId, store).deleteIfReopened();
  }

  private String marker() {
    return prefix + MARKER;
  }

  private boolean isOurs(String jobId) throws IOException {
    return store.get(marker()).filter(owner -> new String(owner, StandardCharsets.UTF_8).equals(jobId)).isPresent();
  }
}
