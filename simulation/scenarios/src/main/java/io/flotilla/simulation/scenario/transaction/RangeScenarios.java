package io.flotilla.simulation.scenario.transaction;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.kv.KvAnswer;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest.DeleteRange;
import io.flotilla.kv.MoveCommand;
import io.flotilla.kv.WriteCommand;
import io.flotilla.simulation.scenario.Gate;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.scenario.cluster.ShardStory;
import io.flotilla.simulation.world.DiskConditions;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

/** Directed scenarios of range deletions and reverse scans. */
public final class RangeScenarios {
  /** The keys that begin with 01 are in g1, and those with 02 in g2. The story's own keys are outside. */
  private static final KeyRange RANGE = new KeyRange("01", "02z");
  private static final List<String> KEYS = List.of("01a", "01b", "01c", "02", "02a");

  private final TransactionStory story;
  private final ModelledRange range;

  private RangeScenarios(TransactionStory story) {
    this.story = story;
    range = new ModelledRange(story.shards, story.gated, RANGE);
  }

  public static List<Scenario> all() {
    return List.of(
        TransactionStory.of("RG1", "RangeOverTwoGroups", 4, story -> new RangeScenarios(story).overTwoGroups()),
        TransactionStory.of("RG2", "DeletionIsRepeatedAfterAMove", 4, story -> new RangeScenarios(story).repeatedAfterMove()),
        TransactionStory.of("RG3", "DeletionDuringAMove", 4, story -> new RangeScenarios(story).duringMove()),
        TransactionStory.of("RG4", "RangeWithLockedKeys", 4, story -> new RangeScenarios(story).withLockedKeys()),
        TransactionStory.of("RG5", "DeletionOnFullDisks", 4, story -> new RangeScenarios(story).onFullDisks()));
  }

  /** The scans end inside g2, just after its first key, and exactly at its border. */
  private void overTwoGroups() {
    range.put(KEYS);
    for (String end : List.of("02z", "02\0", "02")) {
      range.checkReverseScan(new KeyRange("01", end), 2, true);
    }
    range.delete(new KeyRange("01b", "02a"), 1);
    range.checkReverseScan(RANGE, 2, false);
    long deleted = story.await(story.other().deleteRange(RANGE));
    require(deleted == 2, "Exact ranges", "the client has counted %d keys instead of 2", deleted);
  }

  /** The reply is lost, and the retry reaches another group. A key that was written in between must stay. */
  private void repeatedAfterMove() {
    range.put(KEYS);
    story.settle();
    // This waits until the new group has its level. Otherwise the lost reply could be a refusal.
    story.await(story.other().deleteRange(KeyRange.only("01z")));
    story.gate.loseReplies(Gate.commands(WriteCommand.class));
    CompletionStage<KvAnswer> first = story.gated.ask(new DeleteRange(RANGE));
    story.shards.expect(() -> story.await(story.other().get("01a")) instanceof KvReply.NotFound, "the page is not applied");
    story.cluster.expectDone(ShardStory.LIMIT, () -> story.move("01", "g2"));
    story.shards.expect(() -> story.shards.groupOf("01").equals("g2") && !story.shards.isMoving(), "the move does not end");
    story.expectReply(story.other().put("01a", new byte[0]), KvReply.Written.class);
    story.gate.open();
    KvAnswer answer = story.await(first);
    require(story.await(story.other().get("01a")) instanceof KvReply.Found, "Once only", "the retry has deleted a newer key");
    range.checkPage(new DeleteRange(RANGE), answer);
  }

  /** The former group deletes keys that the new one has already copied. They must not come back. */
  private void duringMove() {
    range.put(IntStream.range(100, 400).mapToObj(number -> "01-" + number).toList());
    int earlier = story.cluster.moves().applied().size();
    story.move("01", "g2");
    story.world.kernel().until(() -> story.cluster.moves().applied().stream().skip(earlier)
        .anyMatch(applied -> applied.command() instanceof MoveCommand.Import), ShardStory.LIMIT);
    do {
      range.deletePage(new DeleteRange(RANGE, 1));
    } while (story.shards.isMoving());
    range.checkReverseScan(RANGE, 100, true);
  }

  /** A transaction is acknowledged, but its groups have not applied it yet. */
  private void withLockedKeys() {
    story.gate.hold(TransactionStory.COMMITS);
    range.put(List.of("01a", "02a"));
    range.checkReverseScan(RANGE, 10, true);
    story.settle();
    range.put(List.of("01b", "02b"));
    range.delete(RANGE, 10);
    story.gate.open();
    range.checkReverseScan(RANGE, 10, true);
  }

  private void onFullDisks() {
    range.put(KEYS);
    story.settle();
    fillDisks(DiskConditions.Space.LITTLE, KvReply.Unavailable.class);
    KvAnswer answer = story.await(story.other().ask(new DeleteRange(RANGE)));
    require(!(answer instanceof KvReply), "Full disks", "a deletion gets %s", answer);
    range.checkPage(new DeleteRange(RANGE), answer);
    fillDisks(DiskConditions.Space.ENOUGH, KvReply.Written.class);
  }

  /** Returns when puts get this reply in both groups. */
  private void fillDisks(DiskConditions.Space space, Class<? extends KvReply> toPuts) {
    story.world.nodes().forEach(node -> node.disk().become(DiskConditions.FAST.with(space)));
    for (String key : List.of("00", "03")) {
      story.shards.expect(() -> toPuts.isInstance(story.await(story.other().put(key, new byte[1]))),
          "the groups do not notice their disks");
    }
  }
}
