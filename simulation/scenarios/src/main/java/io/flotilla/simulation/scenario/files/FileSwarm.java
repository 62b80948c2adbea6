package io.flotilla.simulation.scenario.files;

import io.flotilla.files.namespace.Condition;
import io.flotilla.files.namespace.Listing;
import io.flotilla.files.namespace.NamespaceCommand;
import io.flotilla.files.namespace.Piece;
import io.flotilla.files.namespace.Stamp;
import io.flotilla.simulation.Faults;
import io.flotilla.simulation.world.LinkConditions;
import io.flotilla.simulation.world.Network;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Random calls on a few keys. Meanwhile nodes, links and disks fail, nodes drain, and commands arrive late or twice. Only one disk
 * loses data, so each object must survive.
 */
final class FileSwarm {
  private static final int TURNS = 50;
  private static final int LONGEST_TURN_MILLIS = 200;
  /** The last two have another order in UTF-8 than in Java's strings. */
  private static final List<String> KEYS = List.of("a", "a-b", "a/", "a/x", "a//y", "a0", "Ａ", "😀");
  private static final List<String> FOLDERS = List.of("a/", "a//", "c/", "c/a/", "d/");
  private static final int WRITERS = 4;
  private static final List<Class<? extends NamespaceCommand>> DELAYED = List.of(NamespaceCommand.Join.class, NamespaceCommand.Seal.class,
      NamespaceCommand.Hold.class, NamespaceCommand.Put.class, NamespaceCommand.Open.class, NamespaceCommand.Announce.class,
      NamespaceCommand.Append.class, NamespaceCommand.Rename.class, NamespaceCommand.BeginSnapshot.class);

  private final World world;
  private final RandomGenerator random;
  private final FileStory story;
  private final Node unlucky;
  private final List<String> keys;
  private final List<Call> stamped = new ArrayList<>();
  private int faultsInProgress;
  private boolean hasRotted;

  FileSwarm(World world) {
    this.world = world;
    random = world.newRandom();
    String config = "flotilla.raft { snapshot-after-entries = %d, log-cache-size = 0 }, flotilla.files.chunk-size = %d KiB"
        .formatted(10 + random.nextInt(100), random.nextInt(4) == 0 ? 400 : 1);
    List<String> zones = List.of("a", "b", "c").subList(random.nextInt(3), 3);
    story = new FileStory(world, Stage.REPLICATED.withNodes(3 + random.nextInt(3)).withZones(zones).withConfig(config)
        .withConfig("flotilla.files.snapshot-step = " + random.nextInt(1, 5)));
    unlucky = story.anyNode();
    keys = KEYS.subList(0, 2 + random.nextInt(KEYS.size() - 1));
  }

  void play() {
    if (random.nextInt(4) == 0) {
      world.network().setConditions(Faults.swarm(random.nextLong()).links());
    }
    int faultsIn10 = 1 + random.nextInt(3);
    for (int turn = 0; turn < TURNS; turn++) {
      story.begin(story.anyNode(), anyCall(), random.nextInt(8) == 0 ? anyTime() : Duration.ZERO);
      world.advance(Duration.ofMillis(random.nextInt(random.nextBoolean() ? 10 : LONGEST_TURN_MILLIS)));
      if (random.nextInt(10) < faultsIn10) {
        disturb(story.anyNode());
      }
    }
    world.network().setConditions(LinkConditions.RELIABLE);
    story.expect(() -> faultsInProgress == 0 && story.history.isIdle(), "a call does not end");
    if (hasRotted) {
      story.awaitReady();
      story.expect(() -> story.on(unlucky, service -> service.admin().beginCheck()).nodes().containsKey(unlucky.id()), "no check begins");
    }
    story.end();
  }

  private Call anyCall() {
    String key = anyKey();
    return switch (random.nextInt(19)) {
      case 0, 1, 2 -> new Call.Get(key, random.nextBoolean() ? 0 : random.nextDouble());
      case 3 -> new Call.ListPage(new Listing(Call.BUCKET, story.anyOf(List.of("", "a", "a/")), story.anyOf(List.of("", "/", "-")),
          random.nextBoolean() ? "" : key, 1 + random.nextInt(keys.size())));
      case 4 -> new Call.Delete(key, anyCondition(key));
      case 5, 6 -> new Call.Copy(story.anyOf(keys), key, anyCondition(key));
      case 7 -> new Call.Upload(key, List.of(Body.random(random, 100)), anyCondition(key));
      case 8, 9, 10, 11, 12 -> newStampedCall(key);
      case 13, 14 -> stamped.isEmpty() ? newStampedCall(key) : story.anyOf(stamped.reversed().stream().limit(WRITERS).toList());
      default -> new Call.Put(key, Body.random(random, anyLength()), anyCondition(key));
    };
  }

  private Call newStampedCall(String key) {
    Stamp stamp = story.newStamp(random.nextInt(WRITERS));
    stamped.add(switch (random.nextInt(8)) {
      case 0 -> new StampedCall.Rename(anyKey(), key, anyCondition(key), stamp);
      case 1, 2 -> new StampedCall.Rename(story.anyOf(FOLDERS), story.anyOf(FOLDERS), Condition.NONE, stamp);
      case 3, 4 -> new StampedCall.Snapshot(random.nextBoolean() ? "" : story.anyOf(FOLDERS), story.anyOf(FOLDERS), stamp);
      default -> new StampedCall.Append(key, Body.random(random, anyLength()), anyCondition(key), anyOffset(key), stamp);
    });
    return stamped.getLast();
  }

  /** Also the keys that renames and snapshots have created. */
  private String anyKey() {
    return story.anyOf(Stream.concat(keys.stream(), story.history.model().keySet().stream()).toList());
  }

  private Optional<Long> anyOffset(String key) {
    return random.nextInt(4) == 0 ? Optional.of(story.history.model().getOrDefault(key, Body.NONE).sizeBytes()) : Optional.empty();
  }

  private int anyLength() {
    return switch (random.nextInt(40)) {
      case 0 -> 0;
      case 1 -> Piece.BLOCK_BYTES * random.nextInt(1, 10) + random.nextInt(-1, 2);
      default -> random.nextInt(Stage.CHUNK_BYTES);
    };
  }

  private Condition anyCondition(String key) {
    return switch (random.nextInt(10)) {
      case 0 -> new Condition.IfAbsent();
      case 1 -> new Condition.IfPresent();
      case 2, 3 -> new Condition.IfMatch(Stream.ofNullable(story.history.model().get(key)).map(Body::etag).toList());
      default -> Condition.NONE;
    };
  }

  private void disturb(Node node) {
    Network network = world.network();
    Node other = story.anyNode();
    SimulatedDisk disk = story.disk(node);
    Class<? extends NamespaceCommand> type = story.anyOf(DELAYED);
    switch (random.nextInt(12)) {
      case 0, 1 -> crash(node);
      case 2 -> forAWhile(node::pause, node::resume);
      case 3 -> forAWhile(() -> network.disconnect(node), () -> network.reconnect(node));
      case 4 -> forAWhile(() -> network.cut(node, other), () -> network.restoreLink(node, other));
      case 5 -> story.resetLinks(node);
      case 6 -> forAWhile(() -> disk.become(story.anyOf(List.of(SimulatedDisk.State.values()))), () -> disk.become(SimulatedDisk.State.HEALTHY));
      case 7, 8 -> forAWhile(() -> story.late.hold(type), () -> story.late.release(type));
      case 9 -> story.late.repeatAny(random);
      case 10 -> rot();
      default -> drain(other);
    }
  }

  private void crash(Node node) {
    if (story.running().size() > 1) {
      forAWhile(node::crash, node::start);
      if (node == unlucky && random.nextBoolean()) {
        story.disk(node).wipe();
      }
    }
  }

  /** Any byte of a file, whether in its header, a live piece or a dead one. */
  private void rot() {
    SimulatedDisk disk = story.disk(unlucky);
    for (long chunk : disk.list()) {
      if (random.nextBoolean()) {
        disk.rot(new Piece(chunk, 0, 1 + disk.fileOf(chunk).orElseThrow().length()));
        hasRotted = true;
      }
    }
  }

  /** Only n4, so that three candidates remain if the request to resume is lost. */
  private void drain(Node door) {
    forAWhile(() -> story.cluster.placement(door.id()).drain("n4", Duration.ZERO),
        () -> story.cluster.placement(story.anyNode().id()).resume("n4"));
  }

  private void forAWhile(Runnable fault, Runnable repair) {
    fault.run();
    faultsInProgress++;
    world.after(anyTime(), () -> {
      repair.run();
      faultsInProgress--;
    });
  }

  /** Sometimes longer than a hold. */
  private Duration anyTime() {
    return Duration.ofMillis(random.nextLong(random.nextInt(4) == 0 ? story.settings.holdTime().plusSeconds(2).toMillis() : 1_000));
  }
}
