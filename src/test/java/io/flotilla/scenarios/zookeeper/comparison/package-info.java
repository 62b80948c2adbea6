/**
 * Sends the same calls to a real ZooKeeper and to Flotilla, and compares what comes back.
 *
 * <p>Start at {@code ZooKeeperComparisonTest}. {@code RandomScript} chooses the steps of a seed, and
 * {@code RandomCalls} their calls. A {@code Driver} sends them to one server and fills a {@code Transcript}.
 * {@code Comparison} compares the two transcripts. {@code Difference} lists all that may differ.
 */
package io.flotilla.scenarios.zookeeper.comparison;
