package io.flotilla.soak;

import io.flotilla.soak.check.Rule;
import io.flotilla.soak.fault.Chore;
import io.flotilla.soak.fault.Fault;
import io.flotilla.soak.fault.Round;
import io.flotilla.soak.host.Cluster;
import io.flotilla.soak.host.Host;
import io.flotilla.soak.host.Operator;
import io.flotilla.soak.host.Time;
import io.flotilla.soak.load.Load;
import io.flotilla.soak.load.Service;
import io.flotilla.soak.load.Worker;
import io.flotilla.soak.report.Episode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** Plays the upgrade and the rounds, and checks that the cluster recovers from each. */
final class Rounds {
  /** It includes the backoff of TCP and of the clients. */
  private static final Duration RECOVERY_LIMIT = Duration.ofSeconds(30);
  /** Up to four cold JVMs start at once, on cores that are already busy. */
  private static final Duration RESTART_LIMIT = Duration.ofMinutes(2);

  private final Cluster cluster;
  private final Operator operator;
  private final Load load;
  private final StallChecks stalls;
  private final List<Episode> episodes = new ArrayList<>();
  private final Rule recovery = new Rule("Each node is ready and answers each client within %d s after a fault, or %d s after a restart"
      .formatted(RECOVERY_LIMIT.toSeconds(), RESTART_LIMIT.toSeconds()), "recoveries");
  private final Rule nodes = new Rule("No node ends by itself", "looks at a node");
  private final Rule chores = new Rule("Each task of the operator succeeds within %d s".formatted(Operator.LIMIT.toSeconds()), "tasks");

  Rounds(Cluster cluster, Operator operator, Load load) {
    this.cluster = cluster;
    this.operator = operator;
    this.load = load;
    stalls = new StallChecks(cluster, load);
  }

  List<Episode> episodes() {
    return List.copyOf(episodes);
  }

  List<Rule> rules() {
    return Stream.concat(Stream.of(recovery, nodes, chores), stalls.rules().stream()).toList();
  }

  void upgrade() throws IOException, InterruptedException, TimeoutException {
    awaitRecovery("the start", Time.nowNanos(), RESTART_LIMIT);
    long beganNanos = Time.nowNanos();
    for (Host host : cluster.permanent()) {
      cluster.upgrade(host);
    }
    operator.finishUpgrade();
    finishEpisode("upgrade from 1.5.0, node by node", Fault.Family.OPERATOR, beganNanos, RECOVERY_LIMIT);
  }

  void play(Round round) throws IOException, InterruptedException, TimeoutException {
    if (round.chore() instanceof Chore.AddFourth) {
      cluster.addFourth();
    }
    if (round.chore() instanceof Chore.RemoveFourth) {
      cluster.expectFourthToLeave();
    }
    FutureTask<Chore> chore = new FutureTask<>(() -> carryOut(round.chore()));
    Thread.ofPlatform().daemon().start(chore);
    long beganNanos = Time.nowNanos() + round.gap().toNanos();
    for (Fault fault : round.faults()) {
      Thread.sleep(round.gap());
      checkNodes();
      fault.begin(cluster);
    }
    Thread.sleep(round.hold().minus(round.gap()));
    stalls.check(round);
    for (Fault fault : round.faults()) {
      Thread.sleep(round.gap());
      fault.end(cluster);
    }
    cluster.startStoppedNodes();
    finishEpisode(round.description(), round.faults().getLast().family(), beganNanos, round.startsNode() ? RESTART_LIMIT : RECOVERY_LIMIT);
    if (!recovery.isBroken()) {
      awaitChore(chore);
    }
  }

  private Chore carryOut(Chore chore) throws InterruptedException, TimeoutException {
    switch (chore) {
      case Chore.Nothing _, Chore.AddFourth _ -> { }
      case Chore.RemoveFourth _ -> operator.drainAndRemove(cluster.fourth());
      case Chore.MoveShard(String key) -> operator.moveShardOf(key);
      case Chore.BackUp _ -> operator.backUp();
    }
    return chore;
  }

  private void awaitChore(FutureTask<Chore> task) throws IOException, InterruptedException, TimeoutException {
    try {
      Chore chore = task.get();
      checkNodes();
      if (chore instanceof Chore.RemoveFourth) {
        cluster.retireFourth();
        cluster.awaitReady();
      }
      if (!(chore instanceof Chore.Nothing)) {
        chores.pass();
      }
    } catch (ExecutionException failure) {
      chores.fail(Time.text(Time.nowNanos()) + ": " + failure.getCause().getMessage());
    }
  }

  private void finishEpisode(String description, Fault.Family family, long beganNanos, Duration limit)
      throws IOException, InterruptedException {
    long endedNanos = Time.nowNanos();
    Episode episode = new Episode(description, family, beganNanos, endedNanos, awaitRecovery(description, endedNanos, limit));
    episodes.add(episode);
    String result = String.format(Locale.ROOT, "recovered in %.1f s", episode.slowestRecovery().toMillis() / 1000.0);
    System.out.printf("%6s  %s: %s%n", Time.text(beganNanos), description, recovery.isBroken() ? "NOT RECOVERED" : result);
  }

  private Map<Service, Duration> awaitRecovery(String cause, long sinceNanos, Duration limit) throws IOException, InterruptedException {
    List<String> late = new ArrayList<>();
    boolean hasRecovered = Time.holdsWithin(limit, () -> {
      late.clear();
      late.addAll(load.lateClients(sinceNanos, List.of()));
      if (late.isEmpty()) {
        late.addAll(cluster.unready());
      }
      return late.isEmpty();
    });
    checkNodes();
    if (hasRecovered) {
      recovery.pass();
    } else {
      recovery.fail("after %s, which ended at %s. Late at the limit:%n%s%nNodes that are not ready now: %s".formatted(cause, Time.text(sinceNanos),
          String.join("\n", late), cluster.unready()));
    }
    Map<Service, Duration> times = new EnumMap<>(Service.class);
    for (Worker worker : load.workers()) {
      worker.recoveredAfter(sinceNanos).ifPresent(time -> times.merge(worker.service(), Duration.ofNanos(time - sinceNanos), Rounds::longer));
    }
    waiting(sinceNanos).forEach(worker -> times.remove(worker.service()));
    return times;
  }

  private List<Worker> waiting(long sinceNanos) {
    return load.workers().stream().filter(worker -> worker.recoveredAfter(sinceNanos).isEmpty()).toList();
  }

  void checkNodes() {
    for (Host host : cluster.members()) {
      OptionalInt status = host.node().unexpectedExit();
      nodes.check(status.isEmpty(), () -> "%s: %s has ended with the status %d".formatted(Time.text(Time.nowNanos()), host, status.getAsInt()));
    }
  }

  private static Duration longer(Duration one, Duration other) {
    return one.compareTo(other) >= 0 ? one : other;
  }
}
