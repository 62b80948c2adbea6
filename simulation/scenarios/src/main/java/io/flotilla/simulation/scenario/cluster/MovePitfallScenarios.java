package io.flotilla.simulation.scenario.cluster;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.kv.MoveCommand;
import io.flotilla.kv.MoveCommand.Advance;
import io.flotilla.kv.MoveCommand.Step;
import io.flotilla.simulation.cluster.MoveWatch;
import io.flotilla.simulation.linearizability.Call;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.scenario.cluster.ShardStory.Stage;
import io.flotilla.simulation.world.LinkConditions;
import java.time.Duration;
import java.util.List;

/** Moments of a move that random runs rarely meet. */
public final class MovePitfallScenarios {
  /** Each such value needs a page of its own. */
  private static final int LARGE_BYTES = 140_000;
  private static final Stage ONE_SHARD = new Stage(2, 2, 1, 4, LinkConditions.RELIABLE, 1000);

  private MovePitfallScenarios() {}

  public static List<Scenario> all() {
    return List.of(
        ShardStory.of("MV1", "LateCommands", ONE_SHARD, MovePitfallScenarios::lateCommands),
        ShardStory.of("MV2", "CancelledBeforeItBegins", ONE_SHARD, MovePitfallScenarios::cancelledEarly),
        ShardStory.of("MV3", "WritesBehindTheCopy", ONE_SHARD, MovePitfallScenarios::writesBehindTheCopy),
        ShardStory.of("MV4", "MoverAndTargetDieWhileFrozen", ONE_SHARD, MovePitfallScenarios::dieWhileFrozen),
        ShardStory.of("MV5", "SyncsSlowDownDuringAMove", ONE_SHARD, MovePitfallScenarios::slowSyncs));
  }

  /** A shard moves back and forth. At each step of its last move, the commands of the earlier moves arrive again. */
  private static void lateCommands(ShardStory story) {
    story.putAll(0);
    story.use("g2");
    story.use("g1");
    List<MoveWatch.Applied> old = List.copyOf(story.cluster().moves().applied());
    story.want("g2");
    for (Step step : List.of(Step.HAND_OVER, Step.FREEZE, Step.ACTIVATE, Step.RELEASE)) {
      awaitStep(story, step);
      old.forEach(late -> story.sendLate(late.groupId(), late.command()));
    }
    story.use("g2");
    story.readAndAppend();
  }

  /** Waits until a group has applied this step of the move in progress. */
  private static void awaitStep(ShardStory story, Step step) {
    long number = awaitMove(story);
    require(story.world().kernel().until(() -> story.cluster().moves().applied().stream().anyMatch(applied ->
        applied.command() instanceof Advance advance && advance.number() == number && advance.step() == step), ShardStory.LIMIT),
        "Progress", "move %d does not reach %s", number, step);
  }

  private static long awaitMove(ShardStory story) {
    story.world().kernel().until(story::isMoving, ShardStory.LIMIT);
    return story.shards().shards().getFirst().move().orElseThrow().number();
  }

  /** The first commands of a move arrive only after it was cancelled and has ended. */
  private static void cancelledEarly(ShardStory story) {
    story.stop("g1", "g2");
    story.moveAll("g2");
    long number = awaitMove(story);
    story.cluster().expectDone(ShardStory.LIMIT, () -> story.admin().cancel(number));
    story.advance(3000);
    story.start("g1", "g2");
    story.use("g1");
    KeyRange all = new KeyRange("", "");
    story.sendLate("g2", new Advance(number, all, "g1", Step.TAKE_OVER));
    story.sendLate("g1", new Advance(number, all, "g2", Step.HAND_OVER));
    story.sendLate("g1", new Advance(number, all, "g2", Step.FREEZE));
    story.readAndAppend();
    story.use("g2");
  }

  /** The first pass has several pages. A key of its first page is deleted before the pass ends, and then that page arrives again. */
  private static void writesBehindTheCopy(ShardStory story) {
    story.putAll(LARGE_BYTES);
    story.want("g2");
    story.world().kernel().until(() -> !pages(story).isEmpty(), ShardStory.LIMIT);
    story.newClient().call(story.key(0), new Call.Delete());
    story.world().kernel().until(() -> pages(story).size() > 1, ShardStory.LIMIT);
    story.sendLate("g2", pages(story).getFirst());
    story.use("g2");
    story.readAndAppend();
  }

  private static List<MoveCommand> pages(ShardStory story) {
    return story.cluster().moves().applied().stream().map(MoveWatch.Applied::command).filter(MoveCommand.Import.class::isInstance).toList();
  }

  /** The move may be cancelled, but it must end and leave no key frozen. */
  private static void slowSyncs(ShardStory story) {
    story.putAll(0);
    story.moveAll("g2");
    List<Step> steps = List.of(Step.HAND_OVER, Step.FREEZE, Step.ACTIVATE);
    awaitStep(story, steps.get(story.world().random().nextInt(steps.size())));
    story.world().slowAllSyncs(2_200);
    require(story.world().kernel().until(() -> !story.isMoving(), Duration.ofMinutes(2)), "Progress", "the move does not end");
    require(story.answeredWithin(Duration.ofSeconds(20), story.keys()) == story.keys().size(), "Progress", "the keys stay frozen");
    story.world().nodes().forEach(node -> node.slowdowns().endAll());
  }

  /** The next mover must notice that the keys are frozen, and cancel the move soon. */
  private static void dieWhileFrozen(ShardStory story) {
    story.putAll(0);
    story.moveAll("g2");
    awaitStep(story, Step.FREEZE);
    story.stop("g2");
    story.mover().crash();
    require(story.answeredWithin(Duration.ofSeconds(8), story.keys()) == story.keys().size(), "Progress", "the keys stay frozen");
    story.start("g2");
  }
}
