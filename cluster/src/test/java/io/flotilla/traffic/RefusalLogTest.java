package io.flotilla.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.traffic.Refusal.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RefusalLogTest {
  private long nowNanos = -5;
  private final List<String> lines = new ArrayList<>();
  private final RequestMonitor monitor = new RequestMonitor(Duration.ZERO, () -> nowNanos, _ -> { }, lines::add);

  @Test
  void aLineHasTheAddressTheUserTheReasonAndTheSetting() {
    monitor.onRefused(new Refusal(ClientPort.ETCD, Kind.LIMIT, client(4100), "shop", "too many streams", "flotilla.etcd.max-streams"));
    refuse(Kind.CREDENTIALS, 4100, "a\"\nb");
    assertThat(lines).containsExactly(
        "refused: port=etcd kind=limit address=10.0.0.7:4100 user=\"shop\" reason=\"too many streams\" setting=flotilla.etcd.max-streams",
        "refused: port=s3 kind=credentials address=10.0.0.7:4100 user=\"a\\\"\\nb\" reason=\"no\"");
  }

  @Test
  void aTokenInThePlaceOfAUserIsHidden() {
    refuse(Kind.CREDENTIALS, 1, "0123456789abcdef".repeat(4));
    assertThat(lines).singleElement().asString().contains(" user=\"...\" ");
  }

  @Test
  void aClientThatRetriesGetsOneLinePerMinuteAndHidesNoOther() {
    for (int port = 0; port < 1000; port++) {
      refuse(Kind.CREDENTIALS, port, "shop");
    }
    refuse(Kind.CREDENTIALS, 1, "bank");
    nowNanos += Duration.ofMinutes(1).toNanos();
    refuse(Kind.CREDENTIALS, 1, "shop");
    assertThat(lines).hasSize(3);
    assertThat(lines.get(1)).contains("bank").endsWith(" suppressed=999");
  }

  @Test
  void aFloodOfDifferentRefusalsGetsSixLinesPerMinuteAndHidesNoOtherKind() {
    for (int millis = 0; millis < 600_000; millis++) {
      refuse(Kind.CREDENTIALS, 1, "user" + millis);
      nowNanos += 1_000_000;
    }
    assertThat(lines).hasSize(20 + 59);
    refuse(Kind.UNSUPPORTED, 1, "shop");
    assertThat(lines.getLast()).contains("kind=unsupported");
  }

  private void refuse(Kind kind, int port, String user) {
    monitor.onRefused(new Refusal(ClientPort.S3, kind, client(port), user, "no"));
  }

  private static ClientAddress client(int port) {
    return new ClientAddress("10.0.0.7", "10.0.0.7:" + port);
  }
}
