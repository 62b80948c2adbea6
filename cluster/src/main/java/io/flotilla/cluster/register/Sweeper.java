package io.flotilla.cluster.register;

import io.flotilla.cluster.duty.Rounds;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.cluster.registry.Registry;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** While this node leads {@code meta}, it tries a {@link Sweep} after each change of the registry, and every few seconds. */
final class Sweeper {
  @FunctionalInterface
  interface Sweeps {
    Sweep create(Consumer<RegisterEpoch> onStuck);
  }

  private static final Logger LOG = LoggerFactory.getLogger(Sweeper.class);
  private static final Duration INTERVAL = Duration.ofSeconds(2);
  /** A sweep also gets stuck while the nodes start or stop, so only this many in a row get a warning. */
  private static final int STUCK_SWEEPS_BEFORE_WARNING = 5;

  private final NodeContext node;
  private final Sweeps sweeps;
  private final RegisterEvents events;
  private int stuckSweeps;
  private long warnedEpoch;

  Sweeper(NodeContext node, Sweeps sweeps, RegisterEvents events) {
    this.node = node;
    this.sweeps = sweeps;
    this.events = events;
  }

  void start() {
    ActorRef<Rounds.Command> rounds = node.spawn(node.duties().whileLeading(Registry.META,
        Rounds.of("The sweep of the registers", INTERVAL, this::maybeSweep)), "register-sweeper");
    node.directory().follow(_ -> rounds.tell(Rounds.Wake.INSTANCE));
  }

  private CompletionStage<?> maybeSweep() {
    return sweeps.create(this::onStuck).maybeRun().thenAccept(swept -> swept.ifPresent(this::onSwept));
  }

  private synchronized void onStuck(RegisterEpoch epoch) {
    stuckSweeps++;
    if (stuckSweeps >= STUCK_SWEEPS_BEFORE_WARNING && epoch.number() > warnedEpoch) {
      warnedEpoch = epoch.number();
      LOG.warn("{} cannot sweep the registers until more of {} respond, with the data folders that they had",
          node.self().id(), epoch.nodes());
    }
  }

  private synchronized void onSwept(RegisterEpoch epoch) {
    stuckSweeps = 0;
    events.swept();
    LOG.info("{} has swept the registers: epoch {} on {}", node.self().id(), epoch.number(), epoch.nodes());
  }
}
