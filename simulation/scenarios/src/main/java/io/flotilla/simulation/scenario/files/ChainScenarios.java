package io.flotilla.simulation.scenario.files;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.files.namespace.NamespaceCommand;
import io.flotilla.files.namespace.Piece;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** Chains change because nodes join, drain or are lost. */
final class ChainScenarios {
  private static final String PLACEMENT = "Placement";

  private ChainScenarios() {}

  /**
   * A node sends {@code Join} and crashes. After its start it is full, so it wants to delete its file. The {@code Join} arrives after
   * its {@code Seal}, or just before. Then the node gets room, and is wanted again.
   */
  static void lateJoin(World world) {
    FileStory story = new FileStory(world, Stage.SINGLE_REPLICA.withSpare().withConfig("flotilla.cluster.balance = on"));
    Piece piece = story.put(story.anyNode(), "a", Stage.CHUNK_BYTES);
    Node joiner = world.node("n4");
    SimulatedDisk disk = story.disk(joiner);
    story.late.hold(NamespaceCommand.Join.class);
    disk.becomeHuge();
    joiner.start();
    story.expect(() -> story.late.countHeld(NamespaceCommand.Join.class) > 0, "the wanted node does not join");
    joiner.crash();
    disk.become(SimulatedDisk.State.NEARLY_FULL);
    story.late.hold(NamespaceCommand.Seal.class);
    joiner.start();
    story.expect(() -> story.late.countHeld(NamespaceCommand.Seal.class) > 0 || !disk.hasDurably(piece), "the node keeps a needless file");
    List<Class<? extends NamespaceCommand>> order = List.of(NamespaceCommand.Seal.class, NamespaceCommand.Join.class);
    (story.variant(2) == 0 ? order : order.reversed()).forEach(type -> world.kernel().await(story.late.release(type)));
    disk.become(SimulatedDisk.State.HEALTHY);
    story.end();
    world.advance(story.settings.roundPause().multipliedBy(3)); // A deletion that was put off would now destroy a member's copy.
  }

  /** The wiped disk is that of the draining node, of another member, or of a node that is joining. */
  static void wipeDuringDrain(World world) {
    FileStory story = new FileStory(world, Stage.SINGLE_REPLICA.withNodes(4).withConfig("flotilla.files.repair-rate = 8 KiB"));
    fill(story);
    Node leaving = world.node("n4");
    Node wiped = story.anyNode();
    story.cluster.placement(leaving.id()).drain(leaving.id(), Duration.ZERO);
    world.advance(Duration.ofMillis(world.random().nextInt(400)));
    wiped.crash();
    story.disk(wiped).wipe();
    wiped.start();
    story.operate(admin -> admin.drain(leaving.id(), story.settings.holdTime()));
    require(!story.isMember(leaving), "Drained nodes are in no chain", "%s is drained, but the chunks are %s", leaving, story.laws.chunks());
    story.end();
  }

  /** Without balancing, a new node gets chunks only once the other node of its zone is lost. With it, the node gets them at once. */
  static void joinAndLoss(World world) {
    FileStory story = new FileStory(world,
        Stage.SINGLE_REPLICA.withSpare().withZones(List.of("a", "b", "c", "b")).withConfig("flotilla.cluster.repair-after = 1 s"));
    fill(story);
    Node old = world.node("n2");
    Node joiner = world.node("n4");
    story.disk(joiner).becomeHuge();
    joiner.start();
    story.awaitReady();
    world.advance(story.settings.roundPause().multipliedBy(3));
    require(!story.isMember(joiner), PLACEMENT, "chunks move although the balancing is off");
    if (story.variant(2) == 0) {
      old.crash();
      story.disk(old).wipe();
    } else {
      story.operate(admin -> admin.setBalancing(true));
    }
    story.end();
    story.laws.chunks().forEach(chunk ->
        require(Set.copyOf(chunk.chain()).equals(Set.of("n1", "n3", "n4")), PLACEMENT, "%s is not in all zones", chunk));
  }

  private static void fill(FileStory story) {
    List.of("a", "b", "c", "d").forEach(key -> story.put(story.anyNode(), key, Stage.CHUNK_BYTES));
  }
}
