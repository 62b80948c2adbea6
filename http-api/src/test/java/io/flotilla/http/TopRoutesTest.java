package io.flotilla.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.throttle.Waits;
import io.flotilla.cluster.top.Ranking;
import io.flotilla.cluster.top.TopSurvey;
import io.flotilla.traffic.ClientPort;
import io.flotilla.traffic.Usage;
import io.flotilla.traffic.Usage.Dimension;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TopRoutesTest {
  @AutoClose
  private final TestServer server = new TestServer("");

  /** A fake survey, whose rows repeat the question. */
  static CompletionStage<TopSurvey> echo(Ranking ranking, int limit) {
    List<Usage> rows = Stream.of(Dimension.values()).map(dimension ->
        new Usage(ranking.port().orElse(ClientPort.REST), dimension, dimension + " " + ranking.by(), limit, 7)).toList();
    return CompletableFuture.completedFuture(
        new TopSurvey(new TreeMap<>(Map.of("n1", Duration.ofSeconds(55))), List.of("n2"), List.of("n3"), rows,
            List.of(new Waits(ClientPort.ETCD, "shop", 5, 1, 9_000_000))));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      top             | 200 | {"nodes":[{"id":"n1","windowMillis":55000}],"silentNodes":["n2"],"unaskedNodes":["n3"]
      top             | 200 | "ports":[{"port":"rest","requests":10,"bytes":7}],"users":[{"name":"USER REQUESTS"
      top?by=bytes    | 200 | "addresses":[{"name":"ADDRESS BYTES"
      top?port=s3     | 200 | "connections":[{"name":"CONNECTION REQUESTS","port":"s3"
      top?limit=100   | 200 | "prefixes":[{"name":"PREFIX REQUESTS","port":"rest","requests":100,"bytes":7}]
      top             | 200 | "throttled":[{"name":"shop","port":"etcd","requests":5,"refused":1,"waitedMillis":9}]
      top?by=time     | 400 | by: must be one of requests, bytes, not 'time'
      top?port=2379   | 400 | port: must be one of rest, etcd, zookeeper, s3, not '2379'
      top?limit=101   | 400 | limit: must be a whole number from 1 to 100
      """)
  void theQueryChoosesTheRows(String path, int status, String text) {
    HttpResponse<String> answer = server.get("/v1/" + path);

    assertThat(answer.statusCode()).isEqualTo(status);
    assertThat(answer.body()).contains(text);
  }
}
