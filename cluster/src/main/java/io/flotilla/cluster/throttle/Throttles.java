package io.flotilla.cluster.throttle;

import com.typesafe.config.Config;
import io.flotilla.raft.actor.RaftClock;
import io.flotilla.settings.SettingsReader;
import io.flotilla.traffic.ClientPort;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** The throttles of a node's ports, and the record of the waits at them. Thread-safe. */
public final class Throttles {
  /** S3's bytes do not pass through the log, and have a bound of their own. */
  public static final List<ClientPort> PORTS = List.of(ClientPort.REST, ClientPort.ETCD, ClientPort.ZOOKEEPER);

  private final RaftClock clock;
  private final Map<ClientPort, Throttle> throttles = new EnumMap<>(ClientPort.class);
  private final Map<ClientPort, RecentWaits> recent = new EnumMap<>(ClientPort.class);
  private volatile Consumer<Waits> listener = _ -> { };

  /** {@code timer} gives a result that completes after a delay. */
  public Throttles(Config root, RaftClock clock, Function<Duration, CompletionStage<Void>> timer) {
    this.clock = clock;
    boolean isOn = SettingsReader.of(root).isOn("flotilla.admission.enabled");
    Executor afterTick = task -> {
      var _ = timer.apply(Throttle.TICK).thenRun(task);
    };
    for (ClientPort port : PORTS) {
      recent.put(port, new RecentWaits());
      throttles.put(port, new Throttle(isOn, clock, afterTick, (tenant, waitedNanos, isAdmitted) ->
          onWaited(new Waits(port, tenant.label(), 1, isAdmitted ? 0 : 1, waitedNanos))));
    }
  }

  public Throttle of(ClientPort port) {
    return throttles.get(port);
  }

  /** The listener gets each request that has waited, on any thread. It must not block. */
  public void reportTo(Consumer<Waits> next) {
    listener = next;
  }

  private void onWaited(Waits waits) {
    recent.get(waits.port()).add(waits, clock.nanos());
    listener.accept(waits);
  }

  /** A user may have several rows. */
  public Stream<Waits> lastMinute() {
    return recent.values().stream().flatMap(port -> port.rows(clock.nanos()).stream());
  }
}
