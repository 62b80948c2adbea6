package io.flotilla.mapreduce.actor;

import static java.util.Map.entry;

import io.flotilla.mapreduce.job.JobClient.JobReply;
import io.flotilla.persistence.kryo.RecordModule;
import java.util.Map;

/** Registers the messages that MapReduce sends between nodes. */
public final class MapReduceKryo extends RecordModule {
  /** From this level on, all nodes know {@link JobReply.QueueFull} and {@link CoordinatorProtocol.DiedPlanning}. */
  static final int LIMITS_LEVEL = 8;

  public MapReduceKryo() {
    super(Map.ofEntries(
        entry(500, WorkerProtocol.Announce.class),
        entry(501, WorkerProtocol.Start.class),
        entry(502, WorkerProtocol.Cancel.class),
        entry(503, WorkerProtocol.Acknowledge.class),
        entry(504, WorkerProtocol.Forget.class),
        entry(505, CoordinatorProtocol.Report.class),
        entry(506, CoordinatorProtocol.Submit.class),
        entry(507, CoordinatorProtocol.CancelJob.class),
        entry(508, CoordinatorProtocol.GetJob.class),
        entry(509, CoordinatorProtocol.ListJobs.class),
        entry(510, JobReply.Submitted.class),
        entry(511, JobReply.Found.class),
        entry(512, JobReply.Listed.class),
        entry(513, JobReply.NotFound.class),
        entry(514, JobReply.Conflict.class),
        entry(515, JobReply.Invalid.class),
        entry(516, JobReply.Unavailable.class),
        entry(517, JobReply.OutcomeUnknown.class),
        entry(518, JobReply.QueueFull.class),
        entry(519, CoordinatorProtocol.DiedPlanning.class)));
  }
}
