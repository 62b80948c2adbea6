package io.flotilla.kv;

import io.flotilla.codec.RecordCodec;

/** What a group answers to a read or a write: the answer for the caller, or a reason to send the request again. Sessions store only answers. */
public sealed interface KvResult permits KvAnswer, KvResult.Elsewhere, KvResult.Busy, KvResult.TryLater {
  RecordCodec<KvResult> CODEC = RecordCodec.of(KvResult.class);

  /** Not applied: this group does not serve the key. The other group serves it, or knows which group does. */
  record Elsewhere(String group) implements KvResult {}

  /** Not applied: a key is locked or reserved. With a {@link Claim}, the client can wait for its turn. */
  record Busy() implements KvResult {}

  /** Not applied, and there is no turn to wait for. Mostly, some keys of a batch are moving, or the client's shard map is outdated. */
  record TryLater() implements KvResult {}
}
