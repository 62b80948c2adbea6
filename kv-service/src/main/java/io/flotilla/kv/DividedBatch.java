package io.flotilla.kv;

import io.flotilla.cluster.sharding.KeyRange;

/**
 * A batch whose keys are in several shards. It is refused, unless its session shows that it was applied before the shard was split. If the client
 * refused it by itself, a retry could be told "not applied" about a batch that was applied.
 *
 * @param refusal the reply if the batch was not applied before
 */
public record DividedBatch(WriteCommand batch, KvReply.Invalid refusal) implements KvCommand {
  /** The refusal of a check whose range has several shards. */
  public static KvReply.Invalid refusalOf(KeyRange checked) {
    return new KvReply.Invalid("all keys of a batch must be in one shard, but the range %s is in several".formatted(checked));
  }
}
