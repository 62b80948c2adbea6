package io.flotilla.cluster.registry;

import java.time.Duration;

/**
 * A move of a shard that has ended.
 *
 * @param committed whether the shard is now in {@code to}. Otherwise the move was cancelled
 * @param problem why it was cancelled; empty if it was not
 * @param stall how long no group served the keys. Shorter if the mover changed meanwhile
 */
public record EndedMove(String shard, String from, String to, boolean committed, String problem, long copiedBytes, Duration stall) {}
