package io.flotilla.simulation.scenario.files;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.files.namespace.Condition;
import io.flotilla.files.namespace.FolderName;
import io.flotilla.files.rules.BucketSetting;
import io.flotilla.files.rules.Lifecycle;
import io.flotilla.files.rules.LifecycleRule;
import io.flotilla.files.rules.LifecycleRule.AfterDays;
import io.flotilla.files.rules.RetentionPeriod;
import io.flotilla.files.rules.Traits;
import io.flotilla.files.rules.VersionId;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The clock of one node is a year ahead or behind. It ends no retention, and makes no object seem old. Nor does a
 * snapshot.
 */
final class ClockScenario {
  private static final Duration YEAR = Duration.ofDays(365);
  private static final Duration RETENTION = Duration.ofSeconds(3);
  private static final int DAYS = 5;

  private ClockScenario() {}

  static void play(World world) {
    boolean isAhead = world.seed() % 2 == 1;
    FileStory story = new FileStory(world, Stage.SINGLE_REPLICA.withClockOfN2(isAhead ? YEAR : YEAR.negated()));
    VersionLaws laws = new VersionLaws(story);
    VersionCalls calls = new VersionCalls(story, laws.model, world.newRandom());
    Node wrong = world.node("n2");
    Node right = world.node("n1");
    world.advance(story.settings.roundPause().multipliedBy(3)); // Now all nodes have reported their clocks.
    story.expectDone(right, VersionCalls.configure(new BucketSetting.Versioning(true)));
    story.expectDone(right, VersionCalls.configure(new BucketSetting.ObjectLock(Optional.empty())));
    long startMillis = story.trueMillis();
    RetentionPeriod period = new RetentionPeriod(RetentionPeriod.LockMode.COMPLIANCE, startMillis + RETENTION.toMillis());
    story.expectDone(right, calls.put("locked", Traits.NONE.withRetention(Optional.of(period)), Condition.NONE));
    story.expectDone(right, calls.put("old/a", Traits.NONE, Condition.NONE));
    story.expectDone(isAhead ? right : wrong, calls.put("log", Traits.NONE, Condition.NONE));
    story.expectDone(wrong, VersionCalls.configure(new Lifecycle(List.of(new LifecycleRule("logs", true,
        LifecycleRule.Selection.of("log"), true, Optional.of(new AfterDays(DAYS)), Optional.empty(), Optional.empty())),
        VersionCalls.DAY, 10)));

    story.expect(() -> laws.model.object("log").isEmpty(), "the rule does not end the object");
    long ageMillis = story.trueMillis() - startMillis;
    require(ageMillis >= DAYS * VersionCalls.DAY.toMillis(), VersionLaws.NAMED_BY_RULES,
        "the object has ended after %d ms", ageMillis);
    Optional<VersionId> id = laws.model.object("locked").map(VersionModel.Entry::id);
    story.expect(() -> {
      story.expectDone(wrong, store -> store.versions().delete(List.of(VersionCalls.deletionOf("locked", id)), true));
      return laws.model.object("locked").isEmpty();
    }, "the retention does not end");
    story.expectDone(right, store ->
        store.snapshot(new FolderName(Call.BUCKET, "old/"), Call.nameOf("log/"), Optional.empty()));
    story.expect(() -> laws.model.object("log/a").isEmpty(), "the rule does not end the snapshot");
  }
}
