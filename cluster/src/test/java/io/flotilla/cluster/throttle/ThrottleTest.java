package io.flotilla.cluster.throttle;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.throttle.Demand.Kind;
import io.flotilla.raft.actor.RaftClock;
import io.flotilla.traffic.Tenant;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ThrottleTest implements RaftClock {
  private static final Duration TIMEOUT = Duration.ofSeconds(4);
  private static final long MEGABYTE = 1_000_000;

  private record Event(long millis, Runnable action) {}

  private final PriorityQueue<Event> events = new PriorityQueue<>(Comparator.comparingLong(Event::millis));
  private final Map<String, Integer> written = new HashMap<>();
  private long nowMillis = 1_000;
  private Throttle throttle = newThrottle(true);
  /** The model of a cluster: it takes a millisecond for each 10 KB, in the order of arrival, and then this delay. */
  private long delayMillis = 2;
  private long busyUntilMillis;

  @Override
  public long nanos() {
    return nowMillis * 1_000_000;
  }

  @Override
  public long millis() {
    return nowMillis;
  }

  @Test
  void onlyTheFloodWaits() {
    assertThat(write("flood", MEGABYTE).isQueued()).isFalse();
    assertThat(write("flood", MEGABYTE).isQueued()).isTrue();
    assertThat(write("flood", 10).isQueued()).isFalse();
    assertThat(write("quiet", MEGABYTE).isQueued()).isFalse();
  }

  @Test
  void nothingWaitsWhileItIsOff() {
    throttle = newThrottle(false);
    assertThat(Stream.generate(() -> write("flood", MEGABYTE)).limit(100)).noneMatch(Ticket::isQueued);
    assertThat(events).isEmpty();
  }

  @Test
  void ticketsExpireAndALateWaiterIsRefused() {
    List<Ticket> tickets = Stream.generate(() -> write("flood", MEGABYTE)).limit(3).toList();
    advance(TIMEOUT.toMillis());
    assertThat(tickets).extracting(ticket -> ticket.turn.getNow(null)).containsExactly(true, true, false);
    assertThat(tickets.get(1).timeLeft()).isEqualTo(TIMEOUT.minusMillis(1_600));
    assertThat(events).as("timers of an idle throttle").isEmpty();
  }

  @Test
  void aWaiterWhoseClientHasGoneIsDropped() {
    Ticket first = write("flood", MEGABYTE);
    Ticket gone = throttle.enter(new Demand(Tenant.of("flood", ""), Kind.LARGE_WRITE, MEGABYTE, TIMEOUT, () -> false));
    Ticket next = write("flood", MEGABYTE);
    first.close();
    assertThat(gone.turn()).isCompletedWithValue(false);
    assertThat(next.turn()).isCompletedWithValue(true);
  }

  @Test
  void theQueueHasALimit() {
    List<Ticket> tickets = Stream.generate(() -> write("flood", MEGABYTE)).limit(Throttle.MAX_WAITING + 2).toList();
    assertThat(tickets.getLast().turn()).isCompletedWithValue(false);
    assertThat(throttle.waiting()).isEqualTo(Throttle.MAX_WAITING);
  }

  @Test
  void aScanCostsAsMuchAsTheRecentResponses() {
    Supplier<Ticket> scan = () -> throttle.enter(new Demand(Tenant.of("flood", ""), Kind.SCAN, 0, TIMEOUT, () -> true));
    scan.get().onRead(8 * MEGABYTE);
    assertThat(Stream.generate(scan).limit(2)).extracting(Ticket::isQueued).containsExactly(false, true);
  }

  @ParameterizedTest
  @ValueSource(longs = {2, 35, 450})
  void aFloodKeepsTheClusterBusyAndItsQueueShort(long delay) {
    delayMillis = delay;
    flood("flood", 2_000, 10_000);
    advance(60_000);
    written.clear();
    advance(25_000);
    assertThat(written.get("flood")).isGreaterThan(23_000);
    assertThat(busyUntilMillis - nowMillis).isLessThan(Math.max(40, 4 * delay));
  }

  @Test
  void moreRequestsInFlightGainNoLargerPart() {
    flood("modest", 50, 10_000);
    flood("greedy", 1_000, 10_000);
    advance(20_000);
    assertThat(written.get("modest")).isGreaterThan(9_000);
  }

  @Test
  void theWindowRecoversFromAPauseAndFollowsASlowerDisk() {
    flood("flood", 200, 10_000);
    advance(5_000);
    nowMillis += 30_000;
    delayMillis = 100;
    advance(25_000);
    written.clear();
    advance(10_000);
    assertThat(written.get("flood")).isGreaterThan(9_000);
  }

  @Test
  void aDiskThatSuddenlyBecomesSlowIsNotTakenForAQueue() {
    flood("flood", 64, 10_000);
    advance(10_000);
    delayMillis = 450;
    advance(12_000);
    assertThat(throttle.windowBytes()).isGreaterThan(2 * WriteWindow.MIN_BYTES);
  }

  @Test
  void theQueueShrinksWhenASlowDiskBecomesFast() {
    delayMillis = 450;
    flood("flood", 2_000, 10_000);
    advance(60_000);
    delayMillis = 2;
    advance(45_000);
    assertThat(busyUntilMillis - nowMillis).isLessThan(40);
  }

  private void flood(String user, int inFlight, long bytes) {
    for (int i = 0; i < inFlight; i++) {
      Ticket ticket = write(user, bytes);
      var _ = ticket.turn().thenAccept(isAdmitted -> {
        busyUntilMillis = Math.max(busyUntilMillis, nowMillis) + (isAdmitted ? bytes / 10_000 : 0);
        events.add(new Event(busyUntilMillis + delayMillis, () -> {
          if (isAdmitted) {
            ticket.onWritten();
            written.merge(user, 1, Integer::sum);
          }
          flood(user, 1, bytes);
        }));
      });
    }
  }

  private Throttle newThrottle(boolean isOn) {
    return new Throttle(isOn, this, task -> events.add(new Event(nowMillis + Throttle.TICK.toMillis(), task)), (_, _, _) -> { });
  }

  private Ticket write(String user, long bytes) {
    return throttle.enter(new Demand(Tenant.of(user, ""), Kind.ofWrite(bytes), bytes, TIMEOUT, () -> true));
  }

  private void advance(long millis) {
    long endMillis = nowMillis + millis;
    while (!events.isEmpty() && events.peek().millis <= endMillis) {
      nowMillis = Math.max(nowMillis, events.peek().millis);
      events.remove().action.run();
    }
    nowMillis = endMillis;
  }
}
