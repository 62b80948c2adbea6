package io.flotilla.scenarios.tutorial;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.registry.MetaSection;
import io.flotilla.cluster.registry.RegistryStateMachine;
import io.flotilla.mapreduce.actor.JobNodes;
import io.flotilla.mapreduce.actor.JobsStateMachine;
import io.flotilla.mapreduce.job.JobStatus;
import io.flotilla.mapreduce.job.TaskWork;
import io.flotilla.raft.machine.SectionedStateMachine;
import io.flotilla.testkit.TestGroup;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Lesson 6: a MapReduce job outlives its coordinator, because its progress is in a Raft log. */
class CoordinatorCrashTest extends Lesson {
  @Test
  void theNextCoordinatorFinishesTheJobWithoutRepeatingATask() throws InterruptedException {
    TestGroup meta = TestGroup.start(testKit, 3, () ->
        new SectionedStateMachine(new RegistryStateMachine(), Map.of(MetaSection.JOBS.tag(), new JobsStateMachine())));
    JobNodes jobs = new JobNodes(testKit, meta::replica);

    // Each worker starts one of three map tasks, and n1 finishes its task.
    String job = jobs.submit("n1", JobNodes.spec(3, 1), "request-1").id();
    TaskWork first = jobs.started("n1");
    TaskWork second = jobs.started("n2");
    TaskWork third = jobs.started("n3");
    jobs.end("n1", first);
    eventually(() -> assertThat(jobs.status("n1", job).map().done()).isEqualTo(1));

    // The active coordinator runs beside the group's leader. Both die, and the workers continue.
    String old = meta.leader();
    assertThat(jobs.status("n1", job).coordinator()).isEqualTo(old);
    jobs.stopCoordinator(old);
    meta.crash(old);

    // The next coordinator reads the job from the log, and learns of the running tasks from the workers.
    assertThat(jobs.status("n1", job).coordinator()).isEqualTo(meta.leader());
    eventually(() -> assertThat(jobs.status("n1", job).map().inProgress()).isEqualTo(2));
    jobs.endNewAttemptsAtOnce();
    jobs.end("n2", second);
    jobs.end("n3", third);

    eventually(() -> assertThat(jobs.status("n1", job).state()).isEqualTo(JobStatus.State.SUCCEEDED));
    assertThat(jobs.laterAttempts()).singleElement().isInstanceOf(TaskWork.ReduceWork.class);
  }
}
