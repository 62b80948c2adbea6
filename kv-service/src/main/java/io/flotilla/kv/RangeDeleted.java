package io.flotilla.kv;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.codec.Since;
import java.util.Optional;

/**
 * One page of a {@link KvRequest.DeleteRange} was applied.
 *
 * @param deleted the number of keys. It may be 0 even if there is a rest
 * @param rest the range for the next page. Empty if this page has reached the end
 * @param revision the revision of all its deletions. If it has deleted nothing, the group's latest one
 */
@Since(2)
public record RangeDeleted(int deleted, Optional<KeyRange> rest, long revision) implements KvAnswer {}
