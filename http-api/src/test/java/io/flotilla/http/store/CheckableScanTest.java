package io.flotilla.http.store;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.cluster.access.Permissions;
import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.cluster.sharding.ShardMap;
import io.flotilla.http.Caller;
import io.flotilla.http.Json;
import io.flotilla.http.Response;
import io.flotilla.kv.Check;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvLimits;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.ScanCursor;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The pages of a checkable scan, with a border at {@code o/m}. In these keys, ÿ is a byte that is not UTF-8. */
class CheckableScanTest {
  private static final ShardMap SHARDS = ShardMap.FIRST.withSplit(ShardMap.FIRST.shards().getFirst(), "o/m", "s2");

  @Test
  void theChecksOfThePagesCoverTheRangeAndStayInTheirShards() {
    JsonNode full = page(scan("o/"), Optional.of("o/c"), "o/a", "o/b");
    KvRequest.Scan second = scan("o/").from(full.get("cursor").asString());
    JsonNode atBorder = page(second, Optional.empty(), "o/c");
    JsonNode last = page(scan("o/").from(atBorder.get("cursor").asString()), Optional.empty());

    assertThat(new CheckableScan(second, SHARDS).request().end()).contains("o/m".getBytes(UTF_8));
    assertThat(Stream.of(full, atBorder, last)).map(CheckableScanTest::checkOf)
        .containsExactly(check("o/", "o/c", 2), check("o/c", "o/m", 1), check("o/m", "o0", 0));
    assertThat(last.get("cursor").isNull()).isTrue();
  }

  @Test
  void aBatchAcceptsTheChecksAtTheEdgesOfTheKeySpace() {
    JsonNode first = page(scan(""), Optional.empty());
    assertThat(checkOf(first)).isEqualTo(check("", "o/m", 0));
    assertThat(checkOf(page(scan("").from(first.get("cursor").asString()), Optional.empty()))).isEqualTo(check("o/m", "", 0));

    String longest = "\u007f".repeat(KvLimits.MAX_KEY_BYTES);
    assertThat(checkOf(page(scan(longest), Optional.empty()))).isEqualTo(new Check.RangeIs(KeyRange.prefix(longest), 0, 7));
  }

  @Test
  void aPageNeverEndsAtAKeyThatIsNotText() {
    JsonNode page = page(scan("a"), Optional.of("a2ÿ"), "a1", "a2");
    assertThat(page.get("items")).hasSize(1);
    assertThat(checkOf(page)).isEqualTo(check("a", "a2", 1));

    assertThatThrownBy(() -> page(scan("a"), Optional.of("a2ÿ"), "a2")).hasMessageContaining("not valid UTF-8");
    assertThatThrownBy(() -> page(scan("a").from(cursorAt("a2ÿ")), Optional.empty())).hasMessageContaining("cursor");
  }

  @Test
  void theRefusalOfABatchNamesTheBorder() {
    KvRequest.Batch batch = KvRequest.Batch.when(check("o/", "o0", 0));
    assertThat(jsonOf(StoreAnswers.ofBatch(batch, new KvReply.Invalid("a border"), SHARDS)).get("border").asString())
        .isEqualTo("o/m");
  }

  private static KvRequest.Scan scan(String prefix) {
    return new KvRequest.Scan(prefix.getBytes(UTF_8), Optional.empty(), Optional.empty(), 2, Optional.empty(),
        KvRequest.Consistency.LINEARIZABLE);
  }

  /** The answer if the store returns these keys. */
  private static JsonNode page(KvRequest.Scan scan, Optional<String> next, String... keys) {
    List<KvReply.Item> items =
        Stream.of(keys).map(key -> new KvReply.Item(new Key(key.getBytes(ISO_8859_1)), new byte[0], 1, 1)).toList();
    return jsonOf(new CheckableScan(scan, SHARDS).answer(new KvReply.Scanned(items, next.map(CheckableScanTest::cursorAt), 7)));
  }

  private static String cursorAt(String key) {
    return ScanCursor.of(key.getBytes(ISO_8859_1));
  }

  private static Check checkOf(JsonNode page) {
    String batch = "{\"if\":[" + page.get("check") + "],\"then\":[]}";
    return BatchParser.parse(batch.getBytes(UTF_8), 1, Caller.anonymous(Permissions.ALL)).checks().getFirst();
  }

  private static Check check(String start, String end, int count) {
    return new Check.RangeIs(new KeyRange(start, end), count, 7);
  }

  private static JsonNode jsonOf(Response response) {
    return Json.parse(response.bytes());
  }
}
