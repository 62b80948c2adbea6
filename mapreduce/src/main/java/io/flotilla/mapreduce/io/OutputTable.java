package io.flotilla.mapreduce.io;

import io.flotilla.mapreduce.job.JobRefusedException;
import io.flotilla.mapreduce.job.TablePlace;

/** A column of an existing table. The job does not own it, so it needs no marker, and a failed job deletes nothing. */
record OutputTable(TablePlace place, RecordStore store) implements JobOutput {
  @Override
  public void requireAvailable() throws JobRefusedException {
    if (place.column().isEmpty()) {
      throw JobRefusedException.invalid("the output \"%s\" must name a column: table:TABLE/FAMILY:QUALIFIER".formatted(place.text()));
    }
    store.requireExisting(place);
  }

  @Override
  public void prepare(String jobId) {}

  @Override
  public void commit(String jobId) {}

  @Override
  public void abort(String jobId) {}
}
