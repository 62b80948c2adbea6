/**
 * A tutorial made of tests, which {@code docs/testkit.md} explains. Read {@code Lesson} and {@code Notebook}, and then
 * {@code ElectionTest}, {@code PartitionedLeaderTest}, {@code SnapshotRestartTest}, {@code RetriedWriteTest},
 * {@code ShardHandoverTest} and {@code CoordinatorCrashTest}.
 */
package io.flotilla.scenarios.tutorial;
