package io.flotilla.cluster.throttle;

import io.flotilla.raft.actor.RaftClock;
import io.flotilla.traffic.Tenant;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/**
 * Decides when the requests of one port may be sent. A flow sends while its cost in flight is below its part of the window, so a
 * user with few requests in flight never waits. Thread-safe.
 */
public final class Throttle {
  /** While requests wait, their deadlines and the expiry of tickets are checked this often. */
  static final Duration TICK = Duration.ofMillis(50);
  private static final long READ_WINDOW_BYTES = 512 << 10;
  /** Smaller, because a scan has much more work for each byte. */
  private static final long SCAN_WINDOW_BYTES = 256 << 10;
  /** Divided among the flows that wait. */
  static final int MAX_WAITING = 20_000;
  private static final long IDLE_NANOS = Duration.ofSeconds(10).toNanos();

  /** Gets each request that leaves a queue, on any thread. It must not block. */
  @FunctionalInterface
  public interface Listener {
    void onWaited(Tenant tenant, long waitedNanos, boolean isAdmitted);
  }

  private record Decision(Ticket ticket, boolean isAdmitted) {}

  private final boolean isOn;
  private final RaftClock clock;
  private final Executor afterTick;
  private final Listener listener;
  private final WriteWindow window;
  /** In the order of their use. */
  private final SequencedMap<Flow.Key, Flow> flows = new LinkedHashMap<>(16, 0.75f, true);
  private final Set<Flow> waitingWriters = new LinkedHashSet<>();
  private final Set<Flow> waitingReaders = new LinkedHashSet<>();
  private boolean isTickDue;

  /** {@code afterTick} runs a task after {@link #TICK}. */
  public Throttle(boolean isOn, RaftClock clock, Executor afterTick, Listener listener) {
    this.isOn = isOn;
    this.clock = clock;
    this.afterTick = afterTick;
    this.listener = listener;
    window = new WriteWindow(clock);
  }

  public Ticket enter(Demand demand) {
    Ticket ticket;
    boolean isQueueFull;
    synchronized (this) {
      long nowNanos = clock.nanos();
      Flow flow = flowOf(demand, nowNanos);
      ticket = new Ticket(this, demand, flow, nowNanos, !flow.waiting.isEmpty() || !hasRoom(flow));
      if (!ticket.isQueued()) {
        flow.charge(ticket, demand.bytes());
        return ticket;
      }
      flow.waiting.add(ticket);
      waitingLike(flow).add(flow);
      isQueueFull = flow.waiting.size() > MAX_WAITING / (waitingWriters.size() + waitingReaders.size());
      maybeScheduleTick();
    }
    if (isQueueFull) {
      close(ticket);
    }
    return ticket;
  }

  private Flow flowOf(Demand demand, long nowNanos) {
    Flow.Key key = new Flow.Key(demand.tenant(), demand.kind());
    Flow flow = flows.get(key);
    if (flow == null) {
      forgetIdleFlows(nowNanos);
      flow = new Flow(demand.kind());
      flows.put(key, flow);
    }
    flow.usedNanos = nowNanos;
    return flow;
  }

  /** A forgotten flow still serves the tickets that it has. */
  private void forgetIdleFlows(long nowNanos) {
    while (!flows.isEmpty() && nowNanos - flows.firstEntry().getValue().usedNanos > IDLE_NANOS) {
      flows.pollFirstEntry();
    }
  }

  private boolean hasRoom(Flow flow) {
    return !isOn || flow.isBelow(switch (flow.kind) {
      case READ -> READ_WINDOW_BYTES;
      case SCAN -> SCAN_WINDOW_BYTES;
      case SMALL_WRITE, LARGE_WRITE -> window.bytes() / Math.max(1, waitingWriters.size());
    });
  }

  private Set<Flow> waitingLike(Flow flow) {
    return flow.kind.isWrite() ? waitingWriters : waitingReaders;
  }

  synchronized void resize(Ticket ticket, long bytes) {
    if (ticket.flow.maybeRelease(ticket)) {
      ticket.flow.charge(ticket, bytes);
    }
  }

  void onWritten(Ticket ticket) {
    synchronized (this) {
      window.onWritten(ticket.leftNanos, clock.nanos());
    }
    close(ticket);
  }

  void onRead(Ticket ticket, long responseBytes) {
    synchronized (this) {
      ticket.flow.onResponse(responseBytes);
    }
    close(ticket);
  }

  void close(Ticket ticket) {
    List<Decision> decisions = new ArrayList<>();
    synchronized (this) {
      Flow flow = ticket.flow;
      boolean _ = flow.maybeRelease(ticket);
      if (flow.waiting.isEmpty()) {
        return;
      }
      long nowNanos = clock.nanos();
      if (flow.waiting.contains(ticket)) {
        decisions.add(decide(ticket, false, nowNanos));
      }
      admitWaiting(flow, nowNanos, decisions);
    }
    announce(decisions);
  }

  private void admitWaiting(Flow flow, long nowNanos, List<Decision> decisions) {
    if (flow.kind.isWrite()) {
      window.onFull();
    }
    while (!flow.waiting.isEmpty() && hasRoom(flow)) {
      Ticket next = flow.waiting.getFirst();
      decisions.add(decide(next, !next.isHopeless(nowNanos), nowNanos));
    }
    if (flow.waiting.isEmpty()) {
      waitingLike(flow).remove(flow);
    }
  }

  private static Decision decide(Ticket ticket, boolean isAdmitted, long nowNanos) {
    ticket.flow.waiting.remove(ticket);
    ticket.leftNanos = nowNanos;
    if (isAdmitted) {
      ticket.flow.charge(ticket, ticket.demand.bytes());
    }
    return new Decision(ticket, isAdmitted);
  }

  /** Runs the ports' code, so the caller must not hold the lock. */
  private void announce(List<Decision> decisions) {
    for (Decision decision : decisions) {
      Ticket ticket = decision.ticket;
      listener.onWaited(ticket.demand.tenant(), ticket.leftNanos - ticket.arrivedNanos, decision.isAdmitted);
      ticket.turn.complete(decision.isAdmitted);
    }
  }

  private void maybeScheduleTick() {
    if (!isTickDue && !waitingFlows().isEmpty()) {
      isTickDue = true;
      afterTick.execute(this::onTick);
    }
  }

  private void onTick() {
    List<Decision> decisions = new ArrayList<>();
    synchronized (this) {
      long nowNanos = clock.nanos();
      for (Flow flow : waitingFlows()) {
        flow.waiting.stream().filter(ticket -> ticket.isHopeless(nowNanos)).toList()
            .forEach(ticket -> decisions.add(decide(ticket, false, nowNanos)));
        flow.expireTickets(nowNanos);
        admitWaiting(flow, nowNanos, decisions);
      }
      isTickDue = false;
      maybeScheduleTick();
    }
    announce(decisions);
  }

  private List<Flow> waitingFlows() {
    return Stream.concat(waitingWriters.stream(), waitingReaders.stream()).toList();
  }

  synchronized long waitedNanos(Ticket ticket) {
    return (ticket.flow.waiting.contains(ticket) ? clock.nanos() : ticket.leftNanos) - ticket.arrivedNanos;
  }

  public synchronized int waiting() {
    return waitingFlows().stream().mapToInt(flow -> flow.waiting.size()).sum();
  }

  public synchronized long windowBytes() {
    return window.bytes();
  }
}
