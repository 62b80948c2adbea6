package io.flotilla.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConnectionLimitTest {
  private static final InetAddress NODE = InetAddress.ofLiteral("127.0.0.2");

  private final List<String> closed = new ArrayList<>();
  private long nowNanos;
  private final ConnectionLimit limit = new ConnectionLimit("a port", () -> 3, () -> nowNanos, NODE::equals);

  private ConnectionLimit.Place admit(String name) {
    return limit.admit(peerOf(name), () -> closed.add(name));
  }

  private static InetSocketAddress peerOf(String name) {
    return new InetSocketAddress(name.startsWith("node") ? NODE : InetAddress.getLoopbackAddress(), name.hashCode() & 0xFFFF);
  }

  @Test
  void theOldestConnectionThatHasSentNothingMakesRoom() {
    admit("client").onHeard();
    List.of("idle 1", "idle 2", "idle 3", "new client").forEach(this::admit);

    assertThat(closed).containsExactly("idle 1", "idle 2");
  }

  @Test
  void ifAllHaveSentSomethingTheNewConnectionIsClosed() {
    ConnectionLimit.Place first = admit("first");
    List.of(first, admit("second"), admit("third")).forEach(ConnectionLimit.Place::onHeard);
    admit("too many");
    first.release();
    admit("in the place of the first");

    assertThat(closed).containsExactly("too many");
  }

  @Test
  void aSilentConnectionIsClosedAfterTheDeadline() {
    admit("idle");
    admit("stalled").onHeard();
    ConnectionLimit.Place busy = admit("busy");
    nowNanos = 10;
    busy.onHeard();
    limit.closeSilent(Duration.ofNanos(10));

    assertThat(closed).containsExactlyInAnyOrder("idle", "stalled");
  }

  @Test
  void aNodeDisplacesTheNewestClient() {
    List.of("client 1", "client 2", "node 1", "node 2").forEach(name -> admit(name).onHeard());

    assertThat(closed).containsExactly("client 2");
  }

  @Test
  void aConnectionThatIsEndingMakesRoomFirst() {
    admit("idle");
    ConnectionLimit.Place ending = admit("ending");
    ending.onHeard();
    ending.onEnding();
    List.of("new 1", "new 2").forEach(this::admit);

    assertThat(closed).containsExactly("ending");
  }
}
