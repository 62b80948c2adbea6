/**
 * Makes one set of keys from the replicas that are left of a cluster. Start at {@link io.flotilla.kv.salvage.Salvage}.
 * {@code Election} chooses a replica of each group, and replays it. {@code Remains} is what is then known of all groups.
 * From that, {@code RangePlan} finds the {@link io.flotilla.kv.salvage.Source} of each key, and {@code Verdicts} decides
 * the open transactions.
 *
 * <p>Rules: this package uses no files, actors or clock. Only one group's keys are in memory at a time. With a majority
 * of each group, the result has every acknowledged write, and only whole transactions.
 */
package io.flotilla.kv.salvage;
