package io.flotilla.simulation.scenario.transaction;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.kv.Decimal;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest.Add;
import io.flotilla.kv.KvRequest.Batch;
import io.flotilla.kv.WriteCommand;
import io.flotilla.kv.store.KvStateMachine;
import io.flotilla.kv.transaction.Outcome;
import io.flotilla.kv.transaction.Transaction;
import io.flotilla.raft.actor.RaftClientProtocol.Reply;
import io.flotilla.simulation.Simulation;
import io.flotilla.simulation.scenario.Gate;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.scenario.cluster.ShardStory;
import io.flotilla.simulation.world.DiskConditions;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Directed scenarios of the operation add. */
public final class AddScenarios {
  /** In g1. */
  private static final String FROM = TransactionStory.A + "$";
  /** In g2. */
  private static final String TO = TransactionStory.B + "$";

  private AddScenarios() {}

  public static List<Scenario> all() {
    return List.of(
        TransactionStory.of("AD1", "AddIsRepeatedAfterAMove", 4, AddScenarios::repeatedAfterMove),
        TransactionStory.of("AD2", "TransferByAdds", 5, AddScenarios::transferByAdds),
        TransactionStory.of("AD3", "AddInATransaction", 4, AddScenarios::inTransaction),
        new Scenario("AD5", "NewLeaderDoesNotKnowTheLevel", AddScenarios::atNewLeader));
  }

  /** The reply is lost, and the retry reaches another group. */
  private static void repeatedAfterMove(TransactionStory story) {
    story.await(story.other().add(FROM, 10));
    story.gate.loseReplies(Gate.commands(WriteCommand.class));
    CompletionStage<KvReply> add = story.gated.add(FROM, 1);
    story.reachGate();
    story.cluster.expectDone(ShardStory.LIMIT, () -> story.move(FROM, "g2"));
    story.shards.expect(() -> story.shards.groupOf(FROM).equals("g2") && !story.shards.isMoving(), "the move does not end");
    story.await(story.other().add(FROM, 100));
    story.gate.open();
    expectSum(11, story.await(add));
    expectSum(111, story.await(story.other().get(FROM)));
  }

  /** A bound in one group refuses the add in the other. Then the coordinator stops after the votes, and nodes crash. */
  private static void transferByAdds(TransactionStory story) {
    expectSum(7, story.await(story.other().add(FROM, 7)));
    KvReply refused = story.await(story.gated.execute(transfer(8)));
    require(refused instanceof KvReply.ConditionFailed failed && failed.failedWrite() == 1 && failed.number() == 7,
        "Bounds", "a transfer of 8 from 7 gets %s", refused);
    story.settle();

    story.gate.hold(TransactionStory.COMMITS);
    KvReply reply = story.await(story.gated.execute(transfer(7)));
    require(reply instanceof KvReply.BatchApplied applied && ((KvReply.Found) applied.replies().getFirst()).revision() == 0,
        "Contract", "a transfer of 7 from 7 gets %s", reply);
    story.withoutMajorityOfG2(() -> story.shards.advance(1_000));
    story.settle();
    story.gate.repeatPrepares();
    story.gate.open();
    expectSum(0, story.await(story.other().get(FROM)));
    expectSum(7, story.await(story.other().get(TO)));
  }

  private static void inTransaction(TransactionStory story) {
    expectOutcome(story, new Outcome.Committed<>(5L), tx -> {
      tx.add(FROM, 8);
      tx.add(FROM, -3, 0, 10);
      tx.add(TO, 3);
      return Decimal.parse(tx.get(FROM).orElseThrow()).orElseThrow();
    });
    expectOutcome(story, new Outcome.Refused<>("an add would pass its bound"), tx -> {
      tx.add(TO, 6);
      tx.add(FROM, -6, 0, 10);
      return 0L;
    });
    expectOutcome(story, new Outcome.Refused<>("key '" + FROM + "': the sum of 5 and 6 must be at most 10"), tx -> {
      tx.add(FROM, 6, 0, 10);
      return Decimal.parse(tx.get(FROM).orElseThrow()).orElseThrow();
    });
    expectSum(5, story.await(story.other().get(FROM)));
    expectSum(3, story.await(story.other().get(TO)));
  }

  /** The log of a new leader may have a raise that it has not applied, so it must not refuse an unknown command yet. */
  private static void atNewLeader(World world) {
    Simulation group = Simulation.in(world).peers(3).stateMachine(() -> new KvStateMachine("g1", 0)).start();
    require(group.until(() -> group.leader().isPresent(), ShardStory.LIMIT), "Progress", "no leader is elected");
    world.nodes().forEach(node -> node.disk().become(DiskConditions.SLOW));
    byte[] unknown = {1, '?'};
    Reply early = group.await(group.client().propose(group.leader().orElseThrow(), unknown));
    require(early instanceof Reply.NotLeader, "Levels", "a leader that has applied nothing replies %s", early);
    world.nodes().forEach(node -> node.disk().become(DiskConditions.FAST));
    group.runUntil(Simulation::converged, ShardStory.LIMIT);
    group.advance(Duration.ofSeconds(1));
    Reply late = group.await(group.client().propose(group.leader().orElseThrow(), unknown));
    require(late instanceof Reply.Applied, "Contract", "the leader does not refuse the command, but replies %s", late);
  }

  private static Batch transfer(long amount) {
    return new Batch(List.of(new Add(Key.of(TO), amount), new Add(Key.of(FROM), -amount).withMin(0)));
  }

  private static void expectSum(long sum, KvReply reply) {
    Object found = reply instanceof KvReply.Found value ? value.number() : reply;
    require(found.equals(sum), "Once only", "expected %d, but got %s", sum, found);
  }

  private static void expectOutcome(TransactionStory story, Outcome<Long> expected, Function<Transaction, Long> function) {
    Outcome<Long> outcome = story.transactions(story.other()).run(function);
    require(outcome.equals(expected), "Contract", "expected %s, but got %s", expected, outcome);
  }
}
