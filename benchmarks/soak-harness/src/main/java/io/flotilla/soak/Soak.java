package io.flotilla.soak;

import io.flotilla.simulation.linearizability.Operation;
import io.flotilla.soak.check.Finding;
import io.flotilla.soak.check.FollowerAnswers;
import io.flotilla.soak.check.History;
import io.flotilla.soak.check.Leaks;
import io.flotilla.soak.check.LoggedChecks;
import io.flotilla.soak.check.Rule;
import io.flotilla.soak.fault.Round;
import io.flotilla.soak.fault.Schedule;
import io.flotilla.soak.host.Cluster;
import io.flotilla.soak.host.Credentials;
import io.flotilla.soak.host.Host;
import io.flotilla.soak.host.Operator;
import io.flotilla.soak.host.Resource;
import io.flotilla.soak.host.Setup;
import io.flotilla.soak.host.Time;
import io.flotilla.soak.host.Usage;
import io.flotilla.soak.load.Load;
import io.flotilla.soak.load.Service;
import io.flotilla.soak.load.Worker;
import io.flotilla.soak.report.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** One run: a cluster of release 1.5.0 is upgraded under load, suffers the rounds of a schedule, and is restored from its backup. */
final class Soak {
  private static final String COMPLETION = "The run reaches its end. All data is readable then, and the quotas have counted it exactly";
  private static final String EQUAL_REPLICAS = "At the end, the replicas of each group are equal";
  /** For this long after the measurement's full garbage collection, the nodes delay elections. That would hide the reads of a deposed leader. */
  private static final Duration CALM = Duration.ofSeconds(10);

  private final Setup setup;
  private final Schedule schedule;
  private final Cluster cluster;
  private final Operator operator;
  private final Credentials credentials;
  private final Load load;
  private final Rounds rounds;
  private final List<Usage> usage = new ArrayList<>();
  /** The survivor's samples in the current half. While the fourth node is a member, the survivor has fewer replicas, so those are left out. */
  private final List<Usage> comparable = new ArrayList<>();
  private final FollowerAnswers followerAnswers = new FollowerAnswers();
  private final List<Finding> lateFindings = new ArrayList<>();

  /** Builds the hosts, and starts the cluster and its clients. */
  Soak(Setup setup, Schedule schedule) throws Exception {
    this.setup = setup;
    this.schedule = schedule;
    announce("preparing the hosts and the class caches");
    cluster = new Cluster(setup);
    setup.createClassCaches();
    announce("starting three nodes of release 1.5.0");
    cluster.bootstrapWithFormerRelease();
    operator = new Operator(setup, cluster);
    credentials = operator.createUsers();
    for (String border : Load.SHARD_BORDERS) {
      operator.splitAt(border);
    }
    announce("starting the clients");
    load = new Load(cluster.permanent(), credentials);
    load.start();
    rounds = new Rounds(cluster, operator, load);
  }

  /** Ends early if a rule is broken, so that the end of the logs shows the cause. */
  Run run(Duration length, String method) throws Exception {
    try {
      rounds.upgrade();
      load.neighbours().start(operator);
      playSchedule(length);
      load.stop();
      if (isAnyRuleBroken()) {
        lateFindings.add(Finding.undecided(COMPLETION, "it has ended early, because a rule is broken"));
      } else {
        finish();
      }
    } catch (IOException | TimeoutException | RuntimeException failure) {
      lateFindings.add(Finding.failed(COMPLETION, Time.text(Time.nowNanos()) + ": " + failure));
      load.stop();
    } finally {
      // This program's exit waits for the nodes, and a node cannot end while its disk is frozen.
      for (Host host : cluster.hosts()) {
        host.disk().thaw();
      }
    }
    announce("checking the histories");
    List<Finding> findings = new ArrayList<>(load.histories().values().stream().map(History::finding).toList());
    rules().map(Rule::finding).forEach(findings::add);
    findings.add(LoggedChecks.check(nodeLogs()));
    findings.addAll(lateFindings);
    return new Run(method, findings, rounds.episodes(), attempts(), usage);
  }

  void saveHistories(Path folder) throws IOException {
    Files.createDirectories(folder);
    for (Map.Entry<Service, History> history : load.histories().entrySet()) {
      Files.write(folder.resolve(history.getKey().name().toLowerCase(Locale.ROOT) + ".txt"),
          history.getValue().operations().stream().map(Operation::toString).toList());
    }
  }

  private void playSchedule(Duration length) throws IOException, InterruptedException, TimeoutException {
    long beganNanos = Time.nowNanos();
    if (!isAnyRuleBroken()) {
      play(schedule.beginFirstPhase(), "first-half");
    }
    if (!isAnyRuleBroken()) {
      play(schedule.electWithSlowSyncs(), "first-half");
    }
    while (!isAnyRuleBroken() && Time.nowNanos() < beganNanos + length.toNanos() / 3) {
      play(schedule.next(), "first-half");
    }
    if (!isAnyRuleBroken()) {
      play(schedule.beginSecondPhase(), "first-half");
    }
    while (!isAnyRuleBroken() && Time.nowNanos() < beganNanos + length.toNanos() / 2) {
      play(schedule.next(), "first-half");
    }
    comparable.clear();
    while (!isAnyRuleBroken() && Time.nowNanos() < beganNanos + length.toNanos()) {
      play(schedule.next(), "second-half");
    }
    while (!isAnyRuleBroken() && comparable.size() < 2) {
      play(schedule.nextWithoutFourth(), "second-half");
    }
  }

  private void play(Round round, String half) throws IOException, InterruptedException, TimeoutException {
    rounds.play(round);
    if (isAnyRuleBroken()) {
      return;
    }
    for (Host host : cluster.permanent()) {
      Usage sample = Usage.of(host, setup.logs().resolve("%s-memory-after-%s.txt".formatted(host, half)));
      usage.add(sample);
      if (host.name().equals(schedule.survivor()) && !cluster.members().contains(cluster.fourth())) {
        comparable.add(sample);
      }
    }
    Thread.sleep(CALM);
    for (Host host : cluster.permanent()) {
      cluster.scrape(host, credentials.token()).ifPresent(metrics -> {
        followerAnswers.onScraped(host.node().pid(), metrics);
        load.neighbours().onScraped(metrics);
      });
    }
  }

  private void finish() throws Exception {
    load.checkThatWatchersHaveCaughtUp();
    load.contents();
    rounds.checkNodes();
    lateFindings.add(Finding.passed(COMPLETION, "the upgrade, and %d rounds of faults".formatted(rounds.episodes().size() - 1)));
    lateFindings.add(followerAnswers.finding());
    for (Resource resource : Resource.values()) {
      lateFindings.add(Leaks.check(resource, comparable));
    }
    announce("comparing the replicas");
    lateFindings.add(compareReplicas());
    announce("restoring the last backup into a new cluster");
    lateFindings.add(Restoration.check(cluster, operator, credentials, load));
  }

  private Finding compareReplicas() throws InterruptedException {
    try {
      return Finding.passed(EQUAL_REPLICAS, operator.checkReplicas().lines().count() + " groups");
    } catch (TimeoutException failure) {
      return Finding.failed(EQUAL_REPLICAS, failure.getMessage());
    }
  }

  private List<Path> nodeLogs() {
    return cluster.hosts().stream().map(host -> setup.logs().resolve(host.name() + ".log")).filter(Files::exists).toList();
  }

  private Stream<Rule> rules() {
    return Stream.concat(load.rules().stream(), rounds.rules().stream());
  }

  private boolean isAnyRuleBroken() {
    return rules().anyMatch(Rule::isBroken);
  }

  private Map<Service, List<Worker.Attempt>> attempts() {
    Map<Service, List<Worker.Attempt>> attempts = new EnumMap<>(Service.class);
    load.workers().forEach(worker -> attempts.computeIfAbsent(worker.service(), _ -> new ArrayList<>()).addAll(worker.attempts()));
    return attempts;
  }

  private static void announce(String phase) {
    System.out.printf("%6s  %s%n", Time.text(Time.nowNanos()), phase);
  }
}
