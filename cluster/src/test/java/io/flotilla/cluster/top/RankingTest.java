package io.flotilla.cluster.top;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.top.Ranking.Measure;
import io.flotilla.cluster.top.TopProtocol.Busiest;
import io.flotilla.codec.MalformedException;
import io.flotilla.codec.RecordCodec;
import io.flotilla.text.RawText;
import io.flotilla.traffic.ClientPort;
import io.flotilla.traffic.RequestMonitor;
import io.flotilla.traffic.Usage;
import io.flotilla.traffic.Usage.Dimension;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RankingTest {
  private static final Ranking BY_REQUESTS = new Ranking(Measure.REQUESTS, Optional.empty());

  @ParameterizedTest
  @CsvSource({"REQUESTS, , 2, often tied k/", "BYTES, , 1, large k/", "REQUESTS, S3, 1, large", "BYTES, ETCD, 9, ''"})
  void eachDimensionKeepsItsBusiestRows(Measure by, ClientPort port, int limit, String names) {
    List<Usage> rows = List.of(new Usage(ClientPort.REST, Dimension.PREFIX, "k/", 1, 1),
        new Usage(ClientPort.S3, Dimension.USER, "large", 1, 900), new Usage(ClientPort.REST, Dimension.USER, "tied", 9, 9),
        new Usage(ClientPort.REST, Dimension.USER, "often", 9, 9));

    List<Usage> selected = new Ranking(by, Optional.ofNullable(port)).select(rows, limit);

    assertThat(selected.stream().map(Usage::name).collect(Collectors.joining(" "))).isEqualTo(names);
  }

  @Test
  void theLimitSparesTheTotals() {
    List<Usage> totals = Stream.of(ClientPort.values()).map(port -> new Usage(port, Dimension.TOTAL, "", 1, 1)).toList();

    assertThat(BY_REQUESTS.select(totals, 1)).isEqualTo(totals);
  }

  @Test
  void anyNameReachesAnotherNodeAsText() throws MalformedException {
    String name = RawText.of(new byte[] {'<', '\n', 27, (byte) 0xFF}) + "é";
    byte[] message = encode(Stream.of(new Usage(ClientPort.ETCD, Dimension.PREFIX, name, 1, 1)));

    assertThat(RecordCodec.of(Busiest.class).decode(message).rows()).extracting(Usage::name).containsExactly("<\\n\\u001b\\xffé");
  }

  @Test
  void anAnswerIsBounded() {
    Stream<Usage> rows = Stream.of(Dimension.USER, Dimension.ADDRESS, Dimension.CONNECTION, Dimension.PREFIX)
        .flatMap(dimension -> IntStream.range(0, 1000)
            .mapToObj(number -> new Usage(ClientPort.ZOOKEEPER, dimension, "\0".repeat(64) + number, 1, Long.MAX_VALUE)));

    assertThat(encode(rows).length).isLessThan(200_000);
  }

  private static byte[] encode(Stream<Usage> rows) {
    RequestMonitor.Report report = new RequestMonitor.Report(Duration.ofMinutes(1), rows.toList());
    return RecordCodec.of(Busiest.class).encode(Busiest.of(report, BY_REQUESTS));
  }
}
