package io.flotilla.kv;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.codec.RecordCodec;
import io.flotilla.codec.Since;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/**
 * Names the hold of one near-cache on the keys that begin with a prefix. While a group has it, no write of these keys
 * begins there, and they do not move. Its commands may be repeated or arrive late.
 */
@Since(2)
public record CacheHold(UUID id, String prefix) {
  /** A hold ends this long after its latest {@link Take}, in the group's time. */
  public static final Duration TTL = Duration.ofSeconds(2);
  /** Each write is compared with all holds of its group. */
  public static final int MAX_PER_GROUP = 1_000;

  public KeyRange range() {
    return KeyRange.prefix(prefix);
  }

  /** Begins or renews the hold. The result is a {@link Reply}. */
  @Since(2)
  public record Take(CacheHold hold) implements KvCommand {}

  /** Ends the hold. The result is empty. */
  @Since(2)
  public record Release(CacheHold hold) implements KvCommand {}

  /** Waits until the hold is wanted, or the group does not have it. The result is empty. */
  @Since(2)
  public record AwaitWanted(CacheHold hold) implements KvQuery {}

  /** The reply to {@link Take}. */
  public sealed interface Reply {
    RecordCodec<Reply> CODEC = RecordCodec.of(Reply.class);
  }

  /** The group holds these parts of the prefix. Other groups serve the rest. */
  @Since(2)
  public record Taken(List<KeyRange> served) implements Reply {}

  /** Neither begun nor renewed, because a write, a move or a restore waits for these keys. */
  @Since(2)
  public record Wanted() implements Reply {}

  /** Not begun, because the group has {@link #MAX_PER_GROUP} holds. */
  @Since(2)
  public record TooMany() implements Reply {}
}
