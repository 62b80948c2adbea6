package io.flotilla.cluster.check;

import com.typesafe.config.Config;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.cluster.node.Service;
import io.flotilla.cluster.registry.MetaSection;
import io.flotilla.raft.machine.StateMachine;
import io.flotilla.settings.SettingsReader;
import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;

/** Consistency checks on a node. It reports its hashes, keeps the verdicts in {@code meta}, and begins the checks that are due. */
public final class CheckService implements Service {
  private static final String INTERVAL = "flotilla.cluster.check-interval";

  /** {@code version} is that of the program. */
  public CheckService(NodeContext node, Config config, String version) {
    Duration interval = SettingsReader.of(config).duration(INTERVAL, Duration.ZERO, Duration.ofDays(365));
    if (interval.isPositive() && interval.toSeconds() < 1) {
      throw new IllegalArgumentException("%s = %s ms: must be 0, or at least 1 s".formatted(INTERVAL, interval.toMillis()));
    }
    node.spawn(new HashExchange(node).serve(version), CheckProtocol.NAME);
    node.checks().onSuspicion(new Suspicions(node)::onSuspicion);
    if (interval.isPositive()) {
      new CheckSchedule(node, interval).start();
    }
  }

  @Override
  public Map<Byte, Supplier<StateMachine>> sections() {
    return Map.of(MetaSection.LAST_CHECKS.tag(), LastChecksMachine::new);
  }
}
