package io.flotilla.simulation.scenario.raft;

import io.flotilla.raft.PeerId;
import io.flotilla.raft.RaftState;
import io.flotilla.simulation.Simulation;
import io.flotilla.simulation.law.LawBroken;
import io.flotilla.simulation.scenario.Cue;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.world.Delay;
import io.flotilla.simulation.world.LinkConditions;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * A short run of three servers that shows why Raft needs one of its rules. Most laws would end the run as soon as the rule is
 * violated, before any harm is visible. So a lesson defers them to its end, and checks for the harm itself.
 */
final class Lesson {
  /** Slow enough to see the messages travel, and constant, so that they stay in order. */
  static final Duration LATENCY = Duration.ofMillis(10);

  private static final Duration LIMIT = Duration.ofSeconds(5);
  private static final String FEW_HEARTBEATS = "flotilla.raft.heartbeat-interval = 100 ms\n";

  private final Simulation group;

  private Lesson(Simulation group) {
    this.group = group;
  }

  static Scenario of(String id, String title, String config, Consumer<Lesson> script) {
    return RaftStory.of(id, title, 3, link(LATENCY), FEW_HEARTBEATS + config, (group, _) -> {
      group.watch().deferBrokenLaws();
      script.accept(new Lesson(group));
      group.watch().throwIfLawBroken();
      group.heal();
      group.runUntil(Simulation::converged, LIMIT);
      group.watch().throwIfLawBroken();
    });
  }

  private static LinkConditions link(Duration requestDelay) {
    return new LinkConditions(new Delay(requestDelay, requestDelay), new Delay(LATENCY, LATENCY), 0, 0, 0, 0);
  }

  void delayRequests(PeerId from, PeerId to, Duration delay) {
    group.world().network().setConditions(group.node(from), group.node(to), link(delay));
  }

  Simulation group() {
    return group;
  }

  RaftState state(PeerId peer) {
    return group.watch().state(peer).orElseThrow();
  }

  List<PeerId> allBut(PeerId... excluded) {
    return group.peers().stream().filter(peer -> !List.of(excluded).contains(peer)).toList();
  }

  void await(String what, BooleanSupplier condition) {
    boolean isMet = group.until(condition, LIMIT);
    if (!isMet) {
      group.watch().throwIfLawBroken(); // A deferred law is the likely cause.
    }
    LawBroken.require(isMet, "Progress", "not within %s: %s", LIMIT, what);
  }

  /** Returns in the step in which one of these servers wins, so its first messages have not arrived yet. */
  PeerId awaitLeader(List<PeerId> among, long afterTerm) {
    await("one of %s leads".formatted(among), () -> leader(among, afterTerm).isPresent());
    return leader(among, afterTerm).orElseThrow();
  }

  private Optional<PeerId> leader(List<PeerId> among, long afterTerm) {
    return group.leader().filter(leader -> among.contains(leader) && group.term(leader) > afterTerm);
  }

  /** Waits until the first leader has committed its first entry. */
  PeerId awaitFirstLeader() {
    PeerId leader = awaitLeader(allBut(), 0);
    await("the first entry is committed", () -> state(leader).commitIndex() > 0);
    return leader;
  }

  static byte[] command(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  /** Marks the step at which the theatre opens, and tells the viewer what to look for. */
  void cue(String format, Object... values) {
    Cue.give(group.world(), format.formatted(values));
  }

  /** Ends the run if the harm occurs within this time. The sentence is the whole message of the failure. */
  void failIf(BooleanSupplier harm, Duration within, String law, String sentence) {
    if (group.until(harm, within)) {
      LawBroken broken = new LawBroken(law, new AssertionError(sentence));
      group.world().fail(broken);
      throw broken;
    }
  }
}
