package io.flotilla.simulation.scenario.files;

import io.flotilla.files.ObjectStore;
import io.flotilla.files.namespace.Condition;
import io.flotilla.files.namespace.ObjectName;
import io.flotilla.files.namespace.Refusal;
import io.flotilla.files.node.NamespaceClient;
import io.flotilla.files.rules.BucketSetting;
import io.flotilla.files.rules.Traits;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Renames and snapshots. Each alarm copies only one name. */
final class FolderScenarios {
  private static final String SMALL_STEPS = "flotilla.files.snapshot-step = 1";
  private static final List<String> KEYS = List.of("a/", "a//x", "a/b", "a/b/c", "a/longest", "a/z");

  private FolderScenarios() {}

  /** One snapshot is undone halfway. Another outlives its source, which is first renamed and then deleted. */
  static void renameAndSnapshot(World world) {
    FileStory story = filledStory(world, Stage.SINGLE_REPLICA);
    String tooLong = "t".repeat(ObjectName.MAX_KEY_BYTES - "longest".length()) + "/";
    story.expectRefusal(story.begin(story.anyNode(), new StampedCall.Snapshot("a/", tooLong, story.newStamp(0))), Refusal.KEY_TOO_LONG);
    story.call(story.anyNode(), new StampedCall.Snapshot(story.variant(2) == 0 ? "a/" : "", "copy/", story.newStamp(0)));
    Call rename = newRename(story, "a/", "moved/a/");
    story.call(story.anyNode(), rename);
    story.put(story.anyNode(), "a/new", 50);
    story.call(story.anyNode(), rename);
    story.expectRefusal(story.begin(story.anyNode(), newRename(story, "a/", "moved/")), Refusal.FOLDER_EXISTS);
    story.expectRefusal(story.begin(story.anyNode(), newRename(story, "a/", "a/inner/")), Refusal.INVALID_TARGET);
    story.call(story.anyNode(), newRename(story, "moved/a/z", "a/new"));
    KEYS.forEach(key -> story.delete("moved/" + key));
    story.end();
    List.copyOf(story.history.model().keySet()).forEach(story::delete); // A name that was counted twice now keeps its piece live.
    story.end();
  }

  /** Clients change source and target during a snapshot. Before that, all nodes restart, or the leader crashes, or nothing fails. */
  static void changesDuringSnapshot(World world) {
    FileStory story = filledStory(world, Stage.REPLICATED.withConfig("flotilla.raft { snapshot-after-entries = 2, retain-log-size = 0 }"));
    Call snapshot = new StampedCall.Snapshot("a/", "copy/", story.newStamp(1));
    story.begin(story.anyNode(), snapshot);
    story.expect(story.history::isCopying, "the snapshot does not begin");
    world.advance(Duration.ofMillis(world.random().nextInt(300)));
    Node leader = world.node(story.cluster.leader(NamespaceClient.GROUP).orElseThrow());
    List<Node> victims = List.of(List.<Node>of(), List.of(leader), story.running()).get(story.variant(3));
    victims.forEach(Node::crash);
    victims.forEach(Node::start);
    story.awaitReady();
    List<History.Entry> changes = Stream.of(story.newPut("a/", 50), story.newPut("copy/z", 50), story.newAppend("a//x", 2),
        new Call.Delete("a/z", Condition.NONE), newRename(story, "a/b/", "b/")).map(call -> story.begin(story.anyNode(), call)).toList();
    story.listAll(story.anyNode());
    story.retry(snapshot);
    changes.forEach(victims.isEmpty() ? story::expectSuccess : story::answerOf);
    world.advance(story.settings.holdTime()); // Afterwards only the snapshot keeps the replaced pieces live.
    story.end();
  }

  private static FileStory filledStory(World world, Stage stage) {
    FileStory story = new FileStory(world, stage.withConfig(SMALL_STEPS));
    KEYS.forEach(key -> story.put(story.anyNode(), key, 50));
    return story;
  }

  /** The key has two versions when its folder is renamed. Both must be found under the new name. */
  static void renameWithOldVersions(World world) {
    FileStory story = new FileStory(world, Stage.REPLICATED);
    VersionLaws laws = new VersionLaws(story);
    VersionCalls calls = new VersionCalls(story, laws.model, world.newRandom());
    for (Consumer<ObjectStore> call : List.of(VersionCalls.configure(new BucketSetting.Versioning(true)),
        calls.put("a/x", Traits.NONE, Condition.NONE), calls.put("a/x", Traits.NONE, Condition.NONE),
        VersionCalls.rename(List.of("a/", "b/")))) {
      story.expect(() -> world.kernel().await(story.start(story.anyNode(), call)), "a call is refused");
    }
    world.check(laws.model.versionsOf("b/x").size() == 2, "Progress", "the folder was not renamed");
  }

  private static Call newRename(FileStory story, String source, String target) {
    return new StampedCall.Rename(source, target, Condition.NONE, story.newStamp(0));
  }
}
