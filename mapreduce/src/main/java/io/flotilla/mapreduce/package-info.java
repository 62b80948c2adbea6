/**
 * MapReduce (Dean and Ghemawat, OSDI 2004) on the nodes that run the store. If the coordinator of a job fails, another node takes over. Each
 * package has one subject and uses only the packages above it:
 *
 * <ul>
 * <li>{@code api}: the interfaces of a job that users implement;
 * <li>{@code job}: a job's specification, its status, and its tasks. {@link io.flotilla.mapreduce.job.JobClient} accepts jobs;
 * <li>{@code scheduler}: decides which task runs where, as a pure function;
 * <li>{@code io}: plans the input, reads it, and writes the output, in files or in the store;
 * <li>{@code sort} and {@code shuffle}: sort map output and bring it to the reduce tasks;
 * <li>{@code builtin}: the jobs that every cluster has;
 * <li>{@code stream}: jobs whose code is a script;
 * <li>{@code engine}: runs tasks in separate JVMs;
 * <li>{@code actor}: the coordinator and the workers.
 * </ul>
 *
 * <p>The path of a job through the code:
 *
 * <ol>
 * <li>Submission: {@code JobRoutes} (in http-api), {@code ClusterJobClient}, {@code MapReduceCoordinator}, {@code CoordinatorEpoch},
 * {@code Scheduler}. {@code JobsStateMachine} stores the job, and later its progress, in the group {@code meta};
 * <li>planning: {@code SlowEffects}, {@code FileJobPlanner}. Then the effect {@code PrepareOutput} creates the output location;
 * <li>start of a task: {@code Assignment}, {@code MapReduceWorker}, {@code NodeTaskRunner}, {@code ChildAttempt}, {@code Child} and,
 * in the other JVM, {@code ChildMain};
 * <li>map task: {@code TaskExecution}, {@code MapTask}, {@code MapOutputCollector};
 * <li>reduce task: {@code TaskExecution}, {@code ReduceTask}, {@code Shuffle}, then {@code FilePart} for files or {@code StoreOutput} for the store;
 * <li>end: {@code Reports}, {@code Scheduler}, {@code SlowEffects} with {@code CommitOutput}, {@code FileJobPlanner.commitOutput}, then {@code
 * OutputFolder} or {@code OutputKeys}.
 * </ol>
 */
package io.flotilla.mapreduce;
