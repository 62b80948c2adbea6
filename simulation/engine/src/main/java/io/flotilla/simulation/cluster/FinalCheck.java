package io.flotilla.simulation.cluster;

import io.flotilla.cluster.check.CheckReply;
import io.flotilla.cluster.check.CheckVerdict.Outcome;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.simulation.law.LawBroken;
import io.flotilla.simulation.world.FinalChecks;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** Ends a swarm with the real consistency check. It must find the replicas of each group equal. */
record FinalCheck(World world, ClusterSimulation cluster, List<Node> nodes) {
  /** A swarm may have planned the start of a node, which must not start twice. */
  private static final Duration LONGEST_FAULT = Duration.ofSeconds(5);
  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final Duration PAUSE = Duration.ofMillis(500);

  void run() {
    boolean _ = world.kernel().until(() -> nodes.stream().allMatch(Node::isUp), LONGEST_FAULT);
    world.network().heal();
    nodes.stream().filter(node -> !node.isUp()).forEach(Node::start);
    cluster.registry().groups().keySet().forEach(this::expectEqual);
  }

  /** A check without a result is repeated, because a replica may still be starting, moving or installing a snapshot. */
  private void expectEqual(String groupId) {
    long untilNanos = world.nowNanos() + LIMIT.toNanos();
    while (cluster.registry().groups().containsKey(groupId)) {
      CheckReply reply = check(groupId);
      Outcome outcome = reply instanceof CheckReply.Ended(var verdict) ? verdict.outcome() : Outcome.FAILED;
      if (outcome == Outcome.EQUAL) {
        return;
      }
      boolean mayRepeat = outcome == Outcome.FAILED && world.nowNanos() < untilNanos;
      LawBroken.require(mayRepeat, FinalChecks.LAW, "the check of %s ends with %s", groupId, reply);
      world.advance(PAUSE);
    }
  }

  private String door() {
    expect(() -> cluster.leader(Registry.META).isPresent(), "meta has no leader");
    return cluster.leader(Registry.META).orElseThrow();
  }

  private CheckReply check(String groupId) {
    CompletableFuture<CheckReply> reply = cluster.checks(door()).run(groupId).toCompletableFuture();
    expect(reply::isDone, "the check of " + groupId + " does not end");
    return reply.join();
  }

  private void expect(BooleanSupplier condition, String otherwise) {
    LawBroken.require(world.kernel().until(condition, LIMIT), "Progress", "%s", otherwise);
  }
}
