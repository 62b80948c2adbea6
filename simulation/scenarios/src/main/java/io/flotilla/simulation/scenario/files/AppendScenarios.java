package io.flotilla.simulation.scenario.files;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.files.namespace.Chunk;
import io.flotilla.files.namespace.Condition;
import io.flotilla.files.namespace.NamespaceCommand;
import io.flotilla.files.namespace.Refusal;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Writers append to one object, and repeat their records at other nodes. */
final class AppendScenarios {
  private static final String KEY = "log";

  private AppendScenarios() {}

  static void repeatedRecords(World world) {
    FileStory story = new FileStory(world, Stage.SINGLE_REPLICA.withConfig("flotilla.raft.snapshot-after-entries = 3"));
    IntStream.range(0, 4).mapToObj(writer -> story.begin(story.anyNode(), story.newAppend(KEY, writer))).toList()
        .forEach(story::expectSuccess);
    Call first = story.newAppend(KEY, 0);
    afterSeal(story, first);
    afterLostAnswer(story, story.newAppend(KEY, 0));
    afterLateCommand(story, story.newAppend(KEY, 0));
    story.expectRefusal(story.begin(story.anyNode(), first), Refusal.STALE_STAMP);
    raceForOffset(story);
    story.end();
  }

  /** A refusal must not use up the stamp. */
  private static void afterSeal(FileStory story, Call append) {
    story.late.hold(NamespaceCommand.Append.class);
    story.late.hold(NamespaceCommand.Hold.class);
    History.Entry attempt = story.begin(story.anyNode(), append);
    story.expect(() -> story.late.countHeld(NamespaceCommand.Append.class) > 0 && story.laws.chunks().stream().noneMatch(Chunk::isOpen),
        "chunks stay open without holds");
    story.late.release(NamespaceCommand.Append.class);
    story.expectRefusal(attempt, Refusal.CHUNK_SEALED);
    story.late.release(NamespaceCommand.Hold.class);
    story.retry(append);
  }

  /** The node crashes as the record lands. It may be the node with the namespace. Another record lands before the repetition. */
  private static void afterLostAnswer(FileStory story, Call append) {
    Node node = story.running().get(story.variant(2));
    History.Entry attempt = story.begin(node, append);
    require(story.world.kernel().until(attempt::isApplied, FileStory.LIMIT), FileStory.PROGRESS, "%s is not applied", append);
    node.crash();
    node.start();
    story.retry(story.newAppend(KEY, 1));
    story.retry(append);
  }

  /** The command of a crashed node races with the repetition. */
  private static void afterLateCommand(FileStory story, Call append) {
    story.awaitReady();
    story.late.hold(NamespaceCommand.Append.class);
    Node crashing = story.world.node("n2");
    List.of(crashing, story.world.node("n3")).forEach(node -> story.begin(node, append));
    story.expect(() -> story.late.countHeld(NamespaceCommand.Append.class) >= 2, "the records are not written");
    crashing.crash();
    story.late.release(NamespaceCommand.Append.class);
    crashing.start();
    story.awaitReady();
    story.retry(append);
  }

  private static void raceForOffset(FileStory story) {
    Optional<Long> end = Optional.of(story.history.model().get(KEY).sizeBytes());
    for (int writer = 0; writer < 3; writer++) {
      Body body = Body.random(story.world.random(), 10);
      story.begin(story.anyNode(), new StampedCall.Append(KEY, body, Condition.NONE, end, story.newStamp(writer)));
    }
  }
}
