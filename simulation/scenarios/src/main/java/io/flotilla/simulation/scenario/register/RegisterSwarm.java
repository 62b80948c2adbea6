package io.flotilla.simulation.scenario.register;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.cluster.registry.GroupEntry;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.simulation.Faults;
import io.flotilla.simulation.world.DiskConditions;
import io.flotilla.simulation.world.LinkConditions;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.Slowdown;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** All nodes use a few registers, while nodes, links and disks fail and the acceptors change. Then one disk is lost. */
final class RegisterSwarm {
  private static final int EVENTS = 14;
  /** Is written only at the start, so only the sweeps can bring it to new acceptors. */
  private static final String UNTOUCHED = "untouched";

  private final RegisterStory story;
  private final World world;
  private final RandomGenerator random;
  private final List<Node> nodes;

  RegisterSwarm(RegisterStory story) {
    this.story = story;
    this.world = story.world;
    this.random = world.newRandom();
    this.nodes = List.copyOf(world.nodes());
  }

  void play() {
    List<String> names = IntStream.range(0, 1 << random.nextInt(4)).mapToObj(number -> "r" + number).toList();
    story.put("n1", UNTOUCHED);
    story.beginLoad(names, 40 << random.nextInt(3));
    world.network().setConditions(Faults.swarm(random.nextLong()).links());
    for (int event = 0; event < EVENTS; event++) {
      disturb(anyNode());
      story.advance(random.nextInt(700));
    }
    world.network().setConditions(LinkConditions.RELIABLE);
    story.advance(3000); // All faults have ended then.
    settle();
    story.replaceDisk("n" + (2 + random.nextInt(2)), "n1");
    story.endLoad();
    names.forEach(name -> story.get(anyNode().id(), name));
    story.get(anyNode().id(), UNTOUCHED);
  }

  private void disturb(Node node) {
    if (!node.isUp()) {
      return;
    }
    Node other = anyNode();
    switch (random.nextInt(9)) {
      case 0 -> forAWhile(node::crash, () -> startIfDown(node));
      case 1 -> forAWhile(node::pause, node::resume);
      case 2 -> forAWhile(() -> world.network().disconnect(node), () -> world.network().reconnect(node));
      case 3 -> forAWhile(() -> world.network().cut(node, other), () -> world.network().restoreLink(node, other));
      case 4 -> forAWhile(() -> node.disk().become(badDisk()), () -> node.disk().become(DiskConditions.FAST));
      case 5 -> story.cluster.placement(node.id()).drain(other.id(), Duration.ZERO);
      case 6 -> story.cluster.admin(node.id()).changeMembers(Registry.META, someNodes(), new TreeSet<>());
      case 7 -> forAWhile(() -> node.slowdowns().begin(Slowdown.any(random)), node.slowdowns()::endAll);
      default -> forAWhile(() -> story.hold((_, _) -> random.nextInt(3) == 0), () -> {
        story.holdNothing();
        story.release();
      });
    }
  }

  /** Repeats its requests, because one from the time of the faults may still arrive. */
  private void settle() {
    List<String> founders = List.of("n1", "n2", "n3");
    long untilNanos = world.nowNanos() + RegisterStory.LIMIT.toNanos();
    do {
      require(world.nowNanos() < untilNanos, "Progress", "the acceptors stay %s", story.epoch());
      founders.forEach(node -> story.cluster.expectDone(RegisterStory.LIMIT, () -> story.cluster.placement("n1").resume(node)));
      story.cluster.admin("n1").changeMembers(Registry.META, new TreeSet<>(founders), new TreeSet<>());
      story.advance(500);
    } while (story.epoch().isSweeping() || !story.epoch().nodes().equals(founders)
        || !story.cluster.registry().groups().values().stream().allMatch(GroupEntry::settled));
  }

  private void forAWhile(Runnable begin, Runnable end) {
    begin.run();
    world.after(Duration.ofMillis(10 + random.nextInt(900)), end);
  }

  private static void startIfDown(Node node) {
    if (!node.isUp()) {
      node.start();
    }
  }

  private DiskConditions badDisk() {
    DiskConditions.Space[] spaces = DiskConditions.Space.values();
    return DiskConditions.SLOW.with(spaces[random.nextInt(spaces.length)]);
  }

  private SortedSet<String> someNodes() {
    return nodes.stream().map(_ -> anyNode().id()).collect(Collectors.toCollection(TreeSet::new));
  }

  private Node anyNode() {
    return nodes.get(random.nextInt(nodes.size()));
  }
}
