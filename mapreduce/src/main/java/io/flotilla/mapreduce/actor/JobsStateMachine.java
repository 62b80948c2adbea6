package io.flotilla.mapreduce.actor;

import io.flotilla.cluster.registry.MetaSection;
import io.flotilla.codec.MalformedException;
import io.flotilla.mapreduce.scheduler.JobCommand;
import io.flotilla.mapreduce.scheduler.JobRecord;
import io.flotilla.mapreduce.scheduler.JobRegistry;
import io.flotilla.mapreduce.scheduler.LogReply;
import io.flotilla.mapreduce.scheduler.Stage;
import io.flotilla.raft.machine.RecordStateMachine;
import io.flotilla.raft.machine.SectionedStateMachine;
import java.util.SortedMap;
import java.util.TreeMap;

/** The job registry as a replicated state machine. It is one section of the group {@code meta}. */
public final class JobsStateMachine extends RecordStateMachine<JobRegistry, JobCommand, LogReply> {
  /** Approximate sizes in memory. */
  private static final long JOB_BYTES = 4096;
  private static final long TASK_BYTES = 512;

  public JobsStateMachine() {
    super(JobRegistry.EMPTY, JobRegistry.CODEC, JobCommand.CODEC, LogReply.CODEC);
  }

  /** A command for the log of the group. */
  public static byte[] command(JobCommand command) {
    return SectionedStateMachine.tagged(MetaSection.JOBS.tag(), JobCommand.CODEC.encode(command));
  }

  /** The query that returns the whole job registry. */
  public static byte[] query() {
    return new byte[] {MetaSection.JOBS.tag()};
  }

  @Override
  protected Outcome<JobRegistry, LogReply> apply(JobRegistry registry, JobCommand command) {
    return registry.apply(command, level());
  }

  @Override
  protected LogReply refuse(MalformedException malformed) {
    return new LogReply.Malformed(malformed.getMessage());
  }

  @Override
  protected JobRegistry comparable(JobRegistry registry) {
    SortedMap<Long, JobRecord> jobs = new TreeMap<>(registry.jobs());
    jobs.replaceAll((_, job) -> job.withAsciiDigits());
    return new JobRegistry(registry.epoch(), registry.coordinator(), registry.lastNumber(), jobs);
  }

  @Override
  protected long sizeBytes(JobRegistry registry) {
    return registry.jobs().values().stream().mapToLong(job -> JOB_BYTES + job.spec().sizeBytes() + TASK_BYTES * tasks(job.stage())).sum();
  }

  private static long tasks(Stage stage) {
    return switch (stage) {
      case Stage.Planning(var splits) -> splits.size();
      case Stage.Running(_, var map, var reduce) -> map.tasks() + reduce.tasks();
      case Stage.Ending _, Stage.Ended _ -> 0;
    };
  }
}
