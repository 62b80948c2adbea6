/**
 * Runs tasks. {@link io.flotilla.mapreduce.engine.TaskExecution} runs an attempt, which is a {@link io.flotilla.mapreduce.engine.MapTask} or a
 * {@link io.flotilla.mapreduce.engine.ReduceTask}. An {@link io.flotilla.mapreduce.engine.AttemptControl} connects it with the threads that
 * watch it.
 *
 * <p>The worker calls {@link io.flotilla.mapreduce.engine.NodeTaskRunner}. It runs all tasks in children, which are JVMs of a
 * {@code ChildPool}. If a job's code hangs or runs out of memory, only its own process is affected. {@code MemoryWatch} limits
 * the memory of each child's {@code ProcessGroup}. If the node dies nevertheless, {@code AttemptFiles} shows which attempts were running.
 * The node and a child exchange {@code ChildMessage}s over the child's standard input and output.
 */
package io.flotilla.mapreduce.engine;
