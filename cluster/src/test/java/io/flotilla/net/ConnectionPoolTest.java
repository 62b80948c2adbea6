package io.flotilla.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ConnectionPoolTest {
  private static final Memory ONE = new Memory(1, 0);

  private final ConnectionPool pool = new ConnectionPool(new Memory(320, 640));
  private final Allowance first = pool.newAllowance(auto(ONE));
  private final Allowance second = pool.newAllowance(auto(ONE));

  private static ConnectionPool.Claim auto(Memory each) {
    return new ConnectionPool.Claim("a setting", OptionalInt.empty(), each);
  }

  @Test
  void oneQuotaGetsEverythingExceptTheMinimumOfTheOther() {
    assertThat(first.holdUpTo(1000)).isEqualTo(310);
    assertThat(second.tryHold(11)).isFalse();
    assertThat(second.tryHold(10)).isTrue();

    assertThat(first.holdUpTo(0)).isZero();

    assertThat(second.holdUpTo(1000)).isEqualTo(310);
    assertThat(first.limit()).isEqualTo(10);
  }

  @Test
  void aRefusalTakesNothingAndASmallerRequestFreesNothing() {
    assertThat(first.tryHold(100)).isTrue();
    assertThat(first.tryHold(311)).isFalse();
    assertThat(first.tryHold(50)).isTrue();

    assertThat(second.limit()).isEqualTo(220);
  }

  @Test
  void directMemoryAndOpenFilesLimitAQuotaToo() {
    assertThat(pool.newAllowance(auto(new Memory(1, 10))).holdUpTo(1000)).isEqualTo(64);
    assertThat(pool.newAllowance(auto(ONE), 3).holdUpTo(1000)).isEqualTo(3);
  }

  @Test
  void anExplicitLimitIsNeverLoweredButWhatItHoldsCounts() {
    Allowance explicit = pool.newAllowance(new ConnectionPool.Claim("a setting", OptionalInt.of(500), ONE));

    assertThat(first.limit()).isEqualTo(300);
    assertThat(explicit.holdUpTo(100)).isEqualTo(100);
    assertThat(first.holdUpTo(1000)).isEqualTo(210);
    assertThat(explicit.holdUpTo(1000)).isEqualTo(500);
    assertThat(first.holdUpTo(1000)).isEqualTo(210);
    assertThat(second.limit()).isEqualTo(10);
  }

  @Test
  void evictedAndClosedConnectionsReturnTheirMemoryOnce() {
    ConnectionLimit limit = new ConnectionLimit("a port", first::holdUpTo, () -> 0);
    InetSocketAddress peer = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
    List<ConnectionLimit.Place> places = Stream.generate(() -> limit.admit(peer, () -> {})).limit(312).toList();
    assertThat(second.limit()).isEqualTo(10);

    places.subList(0, 102).forEach(ConnectionLimit.Place::release);
    places.subList(0, 102).forEach(ConnectionLimit.Place::release);

    assertThat(second.limit()).isEqualTo(110);
  }
}
