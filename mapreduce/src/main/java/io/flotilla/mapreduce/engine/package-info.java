/**
 * Runs tasks. {@link io.flotilla.mapreduce.engine.TaskExecution} runs an attempt, which is a {@link io.flotilla.mapreduce.engine.MapTask} or a
 * {@link io.flotilla.mapreduce.engine.ReduceTask}. An {@link io.flotilla.mapreduce.engine.AttemptControl} connects it with the threads that
 * watch it.
 *
 * <p>The worker calls {@link io.flotilla.mapreduce.engine.NodeTaskRunner}. It runs users' jobs in JVMs of their own. If their code hangs or
 * runs out of memory, only its own process is affected. It does the same for {@code grep}. It passes the other built-in jobs to
 * {@link io.flotilla.mapreduce.engine.LocalTaskRunner}, which runs them on threads of the node.
 * The node and a child exchange {@code ChildMessage}s over the child's standard input and output.
 */
package io.flotilla.mapreduce.engine;
