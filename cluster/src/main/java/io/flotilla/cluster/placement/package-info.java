/**
 * Decides which nodes a group is on, which group a shard is in, and which node leads a group. Start at {@link io.flotilla.cluster.placement.Plan},
 * which turns a {@link io.flotilla.cluster.placement.Survey} of the cluster into a list of steps. It asks one class for each subject: {@code
 * NodePlan}, {@code ReplicaPlan}, {@code ShardPlan} and {@code LeaderPlan}. For {@code ReplicaPlan}, {@code VoterCounts} says how many
 * data nodes and witnesses a group should have, and {@code Layout} picks them.
 *
 * <p>Rules: equal surveys give equal plans, so this package uses no Pekko, clock or random source. Planned changes count as done, including those
 * of the same plan. Otherwise all groups would choose the same empty node. A step that cannot start stays in the plan, with the reason.
 */
package io.flotilla.cluster.placement;
