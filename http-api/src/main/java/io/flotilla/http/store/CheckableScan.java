package io.flotilla.http.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.cluster.sharding.ShardMap;
import io.flotilla.http.Answers;
import io.flotilla.http.Problem;
import io.flotilla.http.Response;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.ScanCursor;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** One page of a scan that stays in one shard, with the check by which a batch asserts that the page is unchanged. */
final class CheckableScan {
  private record RangeCheck(String start, String end, int count, long revision) {}

  /** A range that can have no keys has no check. */
  private record Page(List<KvReply.Item> items, Optional<String> cursor, long revision, Optional<RangeCheck> check) {}

  private final KvRequest.Scan scan;
  /** The keys of this page and of all later ones. */
  private final Optional<KeyRange> rest;
  /** The part of the rest that is in its first shard. */
  private final Optional<KeyRange> inShard;

  CheckableScan(KvRequest.Scan scan, ShardMap shards) {
    if (!isText(scan.firstKey())) {
      throw Problem.badRequest("query parameter cursor: must come from a page with checkable=true").refused();
    }
    this.scan = scan;
    rest = KeyRange.prefix(text(scan.prefix()))
        .intersect(new KeyRange(text(scan.firstKey()), scan.end().map(CheckableScan::text).orElse("")));
    inShard = rest.flatMap(shards.rangeOf(shards.shardOf(scan.firstKey()))::intersect);
  }

  /** It keeps the cursor and the start, so that the store still refuses a cursor outside the range. */
  KvRequest.Scan request() {
    Optional<byte[]> end = border().map(key -> key.getBytes(UTF_8)).or(scan::end);
    return new KvRequest.Scan(scan.prefix(), scan.start(), end, scan.limit(), scan.cursor(), scan.consistency());
  }

  Response answer(KvReply.Scanned page) {
    List<KvReply.Item> items = page.items();
    Optional<byte[]> next = page.cursor().flatMap(ScanCursor::nextKey).or(() -> border().map(key -> key.getBytes(UTF_8)));
    // A check's end is text. A Java client may have stored a key that is not, so the page must end at an earlier key.
    while (next.isPresent() && !isText(next.get())) {
      if (items.size() <= 1) {
        throw Problem.of(Problem.Kind.CONFLICT,
            "the page cannot be checked, because too many keys in a row are not valid UTF-8; raise limit").refused();
      }
      next = Optional.of(items.getLast().key().utf8());
      items = items.subList(0, items.size() - 1);
    }
    int count = items.size();
    Optional<String> end = next.map(CheckableScan::text);
    Optional<RangeCheck> check =
        inShard.map(range -> new RangeCheck(range.start(), end.orElse(range.end()), count, page.revision()));
    return Answers.json(new Page(items, next.map(ScanCursor::of), page.revision(), check));
  }

  /** The start of the next shard, if the scan continues there. */
  private Optional<String> border() {
    return inShard.equals(rest) ? Optional.empty() : inShard.map(KeyRange::end);
  }

  private static boolean isText(byte[] key) {
    return Arrays.equals(key, text(key).getBytes(UTF_8));
  }

  private static String text(byte[] utf8) {
    return new String(utf8, UTF_8);
  }
}
