package io.flotilla.traffic;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.traffic.ServedRequest.Kind;
import io.flotilla.traffic.Usage.Dimension;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestMonitorTest {
  private static final long MILLI = 1_000_000;
  private static final ClientAddress CLIENT = new ClientAddress("10.0.0.7", "10.0.0.7:4100");

  private long nowNanos = -5000 * MILLI;
  private final List<String> lines = new ArrayList<>();
  private final RequestMonitor monitor = new RequestMonitor(Duration.ofMillis(500), () -> nowNanos, lines::add, lines::add);

  @Test
  void onlyATimedRequestFromTheThresholdOnIsLogged() {
    serve(Kind.TIMED, "fast", 499);
    serve(Kind.WAITING, "lock", 9000);
    serve(Kind.STREAMED, "events", 9000);
    serve(Kind.TIMED, "a/b", 500);
    assertThat(lines).containsExactly("slow request: duration=500ms port=etcd operation=\"Put\" key=\"a/b\" user=\"shop\" "
        + "address=10.0.0.7:4100 request_bytes=30 response_bytes=4 status=\"ok\" disk=ok loop=ok");
    assertThat(rows(Dimension.TOTAL)).containsExactly(new Usage(ClientPort.ETCD, Dimension.TOTAL, "", 3, 136));
  }

  @Test
  void aThresholdOfZeroLogsNothing() {
    new RequestMonitor(Duration.ZERO, () -> 0, lines::add, lines::add).onServed(request(ClientPort.ETCD, Kind.TIMED, "a", 9000));
    assertThat(lines).isEmpty();
  }

  @Test
  void aLineNamesTheLongestDelaysDuringItsRequest() {
    monitor.onDiskDelay(3000 * MILLI);
    monitor.onLoopLag(200 * MILLI);
    nowNanos += 1000 * MILLI;
    LongStream.of(150, 400, 120).forEach(millis -> monitor.onDiskDelay(millis * MILLI));
    monitor.onLoopLag(99 * MILLI);
    serve(Kind.TIMED, "a", 600);
    serve(Kind.TIMED, "a", 4000);
    assertThat(lines.get(0)).endsWith("disk=slow(400ms) loop=ok");
    assertThat(lines.get(1)).endsWith("disk=slow(3000ms) loop=slow(200ms)");
  }

  @Test
  void eachPortLogsTenLinesAndThenOnePerSecond() {
    IntStream.range(0, 50).forEach(_ -> serve(Kind.TIMED, "a", 600));
    monitor.onServed(request(ClientPort.S3, Kind.TIMED, "a", 600));
    assertThat(lines).hasSize(11);
    nowNanos += 1000 * MILLI;
    IntStream.range(0, 50).forEach(_ -> serve(Kind.TIMED, "a", 600));
    assertThat(lines).hasSize(12).last().asString().endsWith(" suppressed=40");
    assertThat(monitor.slowRequests(ClientPort.ETCD)).isEqualTo(100);
  }

  @Test
  void aKeyForgesNeitherAFieldNorALine() {
    serve(Kind.TIMED, "\\\" user=\"root\n\033[2J" + "x".repeat(5000), 600);
    assertThat(lines.getFirst()).contains("key=\"\\\\\\\" user=\\\"root\\n", "x...\" user=\"shop\"")
        .doesNotContain("\n", "\033").hasSizeLessThan(500);
  }

  @ParameterizedTest
  @CsvSource({"/registry/pods/a/b, /registry/ /registry/pods/", "users/7, users/ users/7", "cart:7:items, cart: cart:7:",
      "plain, plain", "/, /", "a/, a/"})
  void aKeyCountsForItsFirstSegmentAndItsFirstTwo(String key, String prefixes) {
    serve(Kind.TIMED, key, 1);
    assertThat(rows(Dimension.PREFIX)).extracting(Usage::name).containsExactly(prefixes.split(" ", -1));
  }

  @Test
  void anyKeyCountsOnceForEachOfItsShortPrefixes() {
    Random random = new Random(1);
    List<String> pieces = List.of("/", ":", "a", "😀", "x".repeat(31));
    for (int i = 0; i < 2000; i++) {
      nowNanos += 60_000 * MILLI;
      String key = random.ints(1 + random.nextInt(9), 0, pieces.size()).mapToObj(pieces::get).collect(Collectors.joining());
      serve(Kind.TIMED, key, 1);
      assertThat(rows(Dimension.PREFIX)).as(key).hasSizeBetween(1, 2).allSatisfy(row -> {
        assertThat(key).startsWith(row.name().replace("...", ""));
        assertThat(row.name()).hasSizeLessThanOrEqualTo(67).matches(UTF_8.newEncoder()::canEncode);
        assertThat(row.requests()).isOne();
      });
    }
  }

  @Test
  void aRequestCountsOnceForEachPrefixAndItsKeysShareItsBytes() {
    List<String> keys = List.of("stock/lamp", "sale/1", "sale/2", "sale/1");
    monitor.onServed(new ServedRequest(ClientPort.REST, Kind.TIMED, "batch", keys, "shop", CLIENT, 30, 10, "200", 1, 0));
    assertThat(rows(Dimension.PREFIX)).map(row -> "%s %d %d".formatted(row.name(), row.requests(), row.bytes()))
        .containsExactlyInAnyOrder("stock/ 1 10", "stock/lamp 1 10", "sale/ 1 30", "sale/1 1 20", "sale/2 1 10");
    assertThat(rows(Dimension.TOTAL)).containsExactly(new Usage(ClientPort.REST, Dimension.TOTAL, "", 1, 40));
  }

  @Test
  void trafficIsForgottenAfterAMinute() {
    serve(Kind.TIMED, "early", 1);
    nowNanos += 59_000 * MILLI;
    serve(Kind.TIMED, "late", 1);
    assertThat(rows(Dimension.USER)).containsExactly(new Usage(ClientPort.ETCD, Dimension.USER, "shop", 2, 68));
    nowNanos += 2000 * MILLI;
    assertThat(rows(Dimension.PREFIX)).extracting(Usage::name).containsExactly("late");
    assertThat(monitor.lastMinute().window()).hasSeconds(51);
  }

  private List<Usage> rows(Dimension dimension) {
    return monitor.lastMinute().rows().stream().filter(row -> row.dimension() == dimension).toList();
  }

  private void serve(Kind kind, String key, long millis) {
    monitor.onServed(request(ClientPort.ETCD, kind, key, millis));
  }

  private static ServedRequest request(ClientPort port, Kind kind, String key, long millis) {
    return new ServedRequest(port, kind, "Put", key, "shop", CLIENT, 30, 4, "OK", millis * MILLI);
  }
}
