package io.flotilla.etcd.gateway;

import io.flotilla.etcd.wire.KvMessages.RangeResponse;
import io.flotilla.etcd.wire.ResponseHeader;
import java.util.List;
import java.util.Optional;

/**
 * The result of a range.
 *
 * @param revision the latest one of the store when the first page was read
 * @param count of all keys in the range, whatever the limit and the filter
 */
record Listing(long revision, long count, boolean hasMore, Body keys) {
  Body asRange(Optional<ResponseHeader> header) {
    return Body.of(new RangeResponse(header, List.of(), hasMore, count)).plus(keys);
  }
}
