package io.flotilla.cluster.metering;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.Background;
import io.flotilla.cluster.ClusterView;
import io.flotilla.cluster.duty.RoundTimer;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.cluster.quota.MeteredStore;
import io.flotilla.cluster.quota.QuotaGuard;
import io.flotilla.cluster.quota.QuotaReport;
import io.flotilla.cluster.quota.QuotaUse;
import io.flotilla.raft.machine.meter.MeterCommand;
import io.flotilla.raft.machine.meter.Readings;
import io.flotilla.text.Printable;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractMatchingBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * The duty of the leader of {@code meta}. Each round reads the quotas and the meters, and reports the use to all nodes. Between the
 * rounds, it lets the groups count their old records. Without quotas and meters, it has no timer.
 */
final class Metering extends AbstractMatchingBehavior<Metering.Command> {
  sealed interface Command {}

  /** Begins a round, or another one after the current one. */
  enum Wake implements Command { INSTANCE }

  private record TableRead(Optional<QuotaTable> table) implements Command {}

  private record MetersRead(QuotaTable table, SortedMap<String, Optional<Readings>> byGroup) implements Command {}

  private record StepEnded(String groupId, Readings before, Optional<Readings> after) implements Command {}

  private static final Duration INTERVAL = Duration.ofSeconds(1);
  /** Leaves the group to its clients between two steps. */
  private static final Duration STEP_PAUSE = Duration.ofMillis(10);

  private final RoundTimer<Command> timer;
  private final NodeContext node;
  private final QuotaGuard guard;
  private final List<MeteredStore> stores;
  private final long stepBytes;
  /** The groups that are known to have no meters. They are asked only if they need some, so that they can rest. */
  private final Set<String> withoutMeters = new HashSet<>();
  private final Set<String> inStep = new HashSet<>();
  private MeterPlan plan = new MeterPlan(QuotaTable.EMPTY, List.of(), ClusterView.EMPTY);

  private Metering(ActorContext<Command> context, TimerScheduler<Command> timers, NodeContext node, long stepBytes) {
    super(context);
    context.setLoggerName(Metering.class);
    this.timer = new RoundTimer<>(timers, Wake.INSTANCE, this::beginRound);
    this.node = node;
    this.guard = node.quotas();
    this.stores = node.meteredStores();
    this.stepBytes = stepBytes;
    timer.onWake();
  }

  static Behavior<Command> create(NodeContext node, long stepBytes) {
    return Behaviors.setup(context -> Behaviors.withTimers(timers -> new Metering(context, timers, node, stepBytes)));
  }

  @Override
  public Behavior<Command> onMessage(Command command) {
    switch (command) {
      case Wake _ -> timer.onWake();
      case TableRead(var table) -> table.ifPresentOrElse(this::readMeters, () -> endRound(true));
      case MetersRead(var table, var byGroup) -> onMetersRead(table, byGroup);
      case StepEnded ended -> onStepEnded(ended);
    }
    return this;
  }

  // Rounds

  private void beginRound() {
    pipe(new QuotaClient(node.groups()).read().thenApply(TableRead::new), new TableRead(Optional.empty()));
  }

  private void readMeters(QuotaTable table) {
    if (table.number() == 0) {
      endRound(false);
      return;
    }
    plan = planOf(table);
    withoutMeters.removeIf(groupId -> !plan.rangesOf(groupId).isEmpty());
    pipe(Asks.gatherById(groupsToAsk(), groupId -> storeOf(groupId).orElseThrow().read(groupId))
        .thenApply(byGroup -> new MetersRead(table, byGroup)), new TableRead(Optional.empty()));
  }

  private List<String> groupsToAsk() {
    return node.directory().latest().members().keySet().stream()
        .filter(groupId -> storeOf(groupId).isPresent() && !withoutMeters.contains(groupId)).toList();
  }

  /** Uses the latest view, because the former group of a shard may have deleted it meanwhile. */
  private void onMetersRead(QuotaTable table, SortedMap<String, Optional<Readings>> byGroup) {
    plan = planOf(table);
    SortedMap<String, Readings> answered = new TreeMap<>();
    byGroup.forEach((groupId, readings) -> readings.ifPresent(known -> answered.put(groupId, known)));
    publish(plan.reportOf(answered, guard.latest()));
    answered.forEach(this::maybeStep);
    endRound(!table.byPrefix().isEmpty() || !groupsToAsk().isEmpty());
  }

  private void publish(QuotaReport report) {
    QuotaReport previous = guard.latest();
    for (QuotaUse quota : report.quotas()) {
      if (quota.isFull() != previous.find(quota.prefix()).filter(QuotaUse::isFull).isPresent()) {
        getContext().getLog().info("The quota of '{}' {}: it uses {}", Printable.line(quota.prefix()),
            quota.isFull() ? "is full" : "has room again", quota.describe());
      }
    }
    node.directory().latest().addresses().keySet().forEach(receiver -> node.send(receiver, QuotaService.REPORTS, report));
  }

  private void endRound(boolean needsAnother) {
    timer.onRoundEnded(needsAnother ? Optional.of(INTERVAL) : Optional.empty());
  }

  // Steps

  private void maybeStep(String groupId, Readings readings) {
    if (inStep.contains(groupId)) {
      return;
    }
    Optional<MeterCommand> command = plan.nextCommand(groupId, readings, stepBytes);
    if (command.isPresent()) {
      inStep.add(groupId);
      MeteredStore store = storeOf(groupId).orElseThrow();
      pipe(store.send(groupId, command.get()).thenCompose(_ -> node.time().after(STEP_PAUSE)).thenCompose(_ -> store.read(groupId))
          .thenApply(after -> new StepEnded(groupId, readings, after)), new StepEnded(groupId, readings, Optional.empty()));
    } else if (readings.meters().isEmpty()) {
      withoutMeters.add(groupId);
    }
  }

  /** A group that has made no progress waits for the next round. */
  private void onStepEnded(StepEnded ended) {
    inStep.remove(ended.groupId);
    ended.after.filter(after -> after.hasAdvancedFrom(ended.before)).ifPresent(after -> maybeStep(ended.groupId, after));
  }

  private MeterPlan planOf(QuotaTable table) {
    return new MeterPlan(table, stores, node.directory().latest());
  }

  private Optional<MeteredStore> storeOf(String groupId) {
    return stores.stream().filter(store -> store.hasGroup(groupId)).findFirst();
  }

  private void pipe(CompletionStage<Command> work, Command afterFailure) {
    Background.watch("The metering of quotas", work);
    getContext().pipeToSelf(work, (result, failure) -> failure == null ? result : afterFailure);
  }
}
