package io.flotilla.kv;

import io.flotilla.cluster.sharding.ShardLoad;
import io.flotilla.codec.RecordCodec;
import java.util.List;

/**
 * The sizes and loads of a group's shards.
 *
 * @param operations the number of reads and writes since the answering replica started
 */
public record GroupLoad(long operations, List<ShardLoad> shards) {
  public static final RecordCodec<GroupLoad> CODEC = RecordCodec.of(GroupLoad.class);
}
