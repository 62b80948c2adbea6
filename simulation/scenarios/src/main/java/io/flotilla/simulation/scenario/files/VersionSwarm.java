package io.flotilla.simulation.scenario.files;

import io.flotilla.files.ObjectStore;
import io.flotilla.files.namespace.NamespaceCommand;
import io.flotilla.files.rules.BucketSetting;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Random calls about versions, locks, rules and policies. Meanwhile nodes fail, one clock may be far ahead, and
 * commands arrive late or twice. Some replicas have their names on disk.
 */
final class VersionSwarm {
  private static final int TURNS = 90;
  private static final List<Class<? extends NamespaceCommand>> DELAYED = List.of(NamespaceCommand.Delete.class,
      NamespaceCommand.DeleteVersions.class, NamespaceCommand.Amend.class, NamespaceCommand.Configure.class,
      NamespaceCommand.PutWithTraits.class);

  private final World world;
  private final RandomGenerator random;
  private final FileStory story;
  private final VersionLaws laws;
  private final VersionCalls calls;
  private final boolean hasFastClock;
  private int inProgress;

  VersionSwarm(World world) {
    this.world = world;
    random = world.newRandom();
    hasFastClock = random.nextInt(4) == 0;
    story = new FileStory(world, Stage.REPLICATED.withClockOfN2(hasFastClock ? Duration.ofDays(2) : Duration.ZERO)
        .withConfig("flotilla.raft { snapshot-after-entries = %d, log-cache-size = 0 }"
            .formatted(10 + random.nextInt(100))));
    laws = new VersionLaws(story);
    calls = new VersionCalls(story, laws.model, random);
  }

  void play() {
    if (random.nextInt(4) > 0) {
      begin(VersionCalls.configure(new BucketSetting.Versioning(true)));
    }
    for (int turn = 0; turn < TURNS; turn++) {
      begin(calls.any());
      world.advance(Duration.ofMillis(random.nextInt(random.nextBoolean() ? 10 : 150)));
      if (random.nextInt(20) == 0) {
        disturb(story.anyNode());
      }
    }
    story.expect(() -> inProgress == 0, "a call or a fault does not end");
    story.awaitReady();
    if (!hasFastClock) { // What that node has written seems young for days.
      story.awaitNo(laws::overdue, "Rules are carried out");
    }
    story.awaitTidy();
    laws.model.keys.keySet().stream().toList().forEach(this::readVersionsOf);
  }

  private void begin(Consumer<ObjectStore> call) {
    inProgress++;
    var _ = story.start(story.anyNode(), call).thenRun(() -> inProgress--);
  }

  /** A rule may delete a version meanwhile. Any other refusal is a fault. */
  private void readVersionsOf(String key) {
    for (VersionModel.Entry entry : List.copyOf(laws.model.versionsOf(key))) {
      story.expect(() -> world.kernel()
          .await(story.start(story.anyNode(), store -> calls.read(store, Call.nameOf(key), Optional.of(entry.id()))))
          || laws.model.find(key, Optional.of(entry.id())).isEmpty(), "a version of %s cannot be read".formatted(key));
    }
  }

  private void disturb(Node node) {
    Class<? extends NamespaceCommand> type = story.anyOf(DELAYED);
    switch (random.nextInt(5)) {
      case 0, 1 -> {
        if (story.running().size() > 1) {
          forAWhile(node::crash, node::start);
        }
      }
      case 2 -> forAWhile(node::pause, node::resume);
      case 3 -> forAWhile(() -> story.late.hold(type), () -> story.late.release(type));
      default -> story.late.repeatAny(random);
    }
  }

  private void forAWhile(Runnable fault, Runnable repair) {
    fault.run();
    inProgress++;
    world.after(Duration.ofMillis(random.nextInt(1_500)), () -> {
      repair.run();
      inProgress--;
    });
  }
}
