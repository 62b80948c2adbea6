package io.flotilla.simulation.scenario.files;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.files.namespace.Piece;
import io.flotilla.files.namespace.Refusal;
import io.flotilla.simulation.scenario.RoundTrips;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Disks that rot, fill up, hang, or belong to another cluster. */
final class DiskScenarios {
  private static final String TABLE_ID = "table-id";
  private static final int SMALL_OBJECTS = 300;

  private DiskScenarios() {}

  /** Each member of an open chunk loses another piece. Readers or the scrubbing find that. In some runs, a piece then loses all copies. */
  static void blocksRot(World world) {
    boolean isScrubbing = world.random().nextBoolean();
    FileStory story = new FileStory(world, Stage.SINGLE_REPLICA.withConfig(isScrubbing ? "flotilla.files.scrub-interval = 1 s" : ""));
    Node writer = story.anyNode();
    List<Piece> pieces = story.running().stream().map(node -> story.put(writer, node.id(), 100)).toList();
    for (int i = 0; i < pieces.size(); i++) {
      story.disk(story.running().get(i)).rot(pieces.get(i));
    }
    if (!isScrubbing) {
      story.running().forEach(story::readAll);
    }
    story.end();
    story.answerOf(story.begin(writer, story.newPut("later", 100))); // The writer may not know yet that the repair has sealed its chunk.
    if (story.variant(4) == 0) {
      loseAllCopies(story, "n1", pieces.getFirst());
    }
    story.end();
  }

  private static void loseAllCopies(FileStory story, String key, Piece piece) {
    story.running().forEach(node -> story.disk(node).rot(piece));
    story.laws.onLost(piece);
    story.expectRefusal(story.begin(story.anyNode(), new Call.Get(key, 0)), Refusal.UNREADABLE);
    story.expect(() -> story.on(story.anyNode(), service -> service.admin().damagedObjects(service.admin().status(), 10))
        .equals(List.of(Call.nameOf(key))), "the damaged object is not reported");
    story.delete(key);
  }

  /**
   * A piece has lost its copies, and a member of its chunk is drained. The other pieces move. In some runs one member
   * has a good copy, but is silent for a while, or cannot read it. Then nothing may give the piece up.
   */
  static void lostPiece(World world) {
    FileStory story = new FileStory(world, Stage.SINGLE_REPLICA.withSpare());
    Node leaving = world.node("n3");
    Piece damaged = story.put(leaving, "damaged", 100);
    story.put(leaving, "neighbour", Stage.CHUNK_BYTES - 100);
    story.expect(() -> !story.laws.chunkOf(damaged).isOpen(), "the chunk is not sealed");
    world.node("n4").start();
    story.awaitReady();
    boolean isLost = story.variant(3) == 0;
    Stream.of("n1", "n2", "n3").limit(isLost ? 3 : 2).forEach(id -> story.disk(world.node(id)).rot(damaged));
    if (isLost) {
      story.laws.onLost(damaged);
    } else {
      boolean isSilent = story.variant(3) == 1;
      if (isSilent) {
        leaving.crash();
      }
      story.disk(leaving).failReads(!isSilent);
      story.cluster.placement("n1").drain(leaving.id(), Duration.ZERO);
      world.advance(story.settings.roundPause().multipliedBy(40));
      story.disk(leaving).failReads(false);
      if (isSilent) {
        leaving.start();
      }
    }
    story.operate(admin -> admin.drain(leaving.id(), story.settings.holdTime()));
    story.call(world.node("n4"), new Call.Get("neighbour", 0));
    if (isLost) {
      story.expect(() -> story.on(world.node("n4"), service -> service.admin().damagedObjects(service.admin().status(), 10))
          .equals(List.of(Call.nameOf("damaged"))), "the damaged object is not reported");
      story.delete("damaged");
    }
    story.on(story.anyNode(), service -> service.admin().beginCheck());
    story.end();
  }

  /** A drain copies many small objects in few round trips. Each member has lost another one of them. */
  static void smallObjectsMove(World world) {
    int chunkBytes = 16 * 1024;
    FileStory story = new FileStory(world, Stage.SINGLE_REPLICA.withSpare().withConfig("flotilla.files.chunk-size = " + chunkBytes));
    Node leaving = world.node("n3");
    List<Piece> pieces = IntStream.range(0, SMALL_OBJECTS).mapToObj(number -> story.put(leaving, "small" + number, 10)).toList();
    story.put(leaving, "large", chunkBytes);
    story.expect(() -> !story.laws.chunkOf(pieces.getLast()).isOpen(), "the chunk is not sealed");
    Node target = world.node("n4");
    target.start();
    story.awaitReady();
    IntStream.range(0, 3).forEach(number -> story.disk(world.node("n" + (number + 1))).rot(pieces.get(number)));
    long sendsBefore = story.sendsOf(target);

    story.operate(admin -> admin.drain(leaving.id(), story.settings.holdTime()));

    long sends = story.sendsOf(target) - sendsBefore;
    require(sends < SMALL_OBJECTS / 2, RoundTrips.LAW, "%d small objects take %d round trips", SMALL_OBJECTS, sends);
    story.on(story.anyNode(), service -> service.admin().beginCheck());
    story.end();
  }

  /** Writes go on with two members, and are refused with one. A full node still serves reads, and reclaims space. */
  static void disksFill(World world) {
    FileStory story = new FileStory(world, Stage.SINGLE_REPLICA);
    List<Node> nodes = new ArrayList<>(story.running());
    Collections.shuffle(nodes, world.random());
    story.put(nodes.getLast(), "kept", 100);
    Piece dead = story.put(nodes.getLast(), "dead", Stage.CHUNK_BYTES);
    story.delete("dead");
    story.disk(nodes.get(0)).become(SimulatedDisk.State.FULL);
    story.put(story.anyNode(), "two copies", Stage.CHUNK_BYTES);
    SimulatedDisk nearlyFull = story.disk(nodes.get(1));
    nearlyFull.become(SimulatedDisk.State.NEARLY_FULL);
    story.expectRefusal(story.begin(story.anyNode(), story.newPut("refused", 100)), Refusal.FULL);
    story.readAll(nodes.get(0));
    story.expect(() -> !nearlyFull.hasDurably(dead), "a full node does not reclaim space");
    nodes.forEach(node -> story.disk(node).become(SimulatedDisk.State.HEALTHY));
    story.end();
  }

  /** A disk hangs, while it is idle or during writes. All nodes go on serving, and the node returns without a restart. */
  static void diskHangs(World world) {
    FileStory story = new FileStory(world, Stage.SINGLE_REPLICA.withSpare()
        .withConfig("flotilla.raft.stall-timeout = 1 s, flotilla.files.scrub-interval = 1 s"));
    Node stalled = story.anyNode();
    story.running().forEach(node -> story.put(node, "before " + node, 100));
    story.disk(stalled).freeze();
    if (story.variant(2) == 0) {
      story.running().stream().flatMap(node -> Stream.of(100, 100, 2 * Stage.CHUNK_BYTES)
          .map(length -> story.begin(node, story.newPut(length + " at " + node, length)))).toList().forEach(story::expectSuccess);
    }
    world.advance(Duration.ofSeconds(2));
    story.running().forEach(node -> expectNoTimeout(story, node));
    world.node("n4").start();
    story.awaitReady();
    expectNoTimeout(story, world.node("n4"));
    story.disk(stalled).thaw();
    story.expect(() -> story.laws.chunkOf(story.put(stalled, "after", Stage.CHUNK_BYTES)).chain().contains(stalled.id()),
        "the node gets no chunks after its stall");
    story.operate(admin -> admin.setBalancing(true));
    story.end();
    require(story.service(stalled).admin().ownStatus().repairs().damagedBlocks() == 0, "Tidy at rest",
        "%s takes its stall for damage", stalled);
  }

  private static void expectNoTimeout(FileStory story, Node node) {
    long startNanos = story.world.nowNanos();
    story.readAll(node);
    story.put(node, "during " + node, 100);
    Duration took = Duration.ofNanos(story.world.nowNanos() - startNanos);
    require(took.compareTo(story.settings.memberTimeout()) < 0, "No pause", "the calls at %s took %s", node, took);
  }

  /** A node's folder has the id of another namespace, and a file that this namespace would call garbage. */
  static void foreignFolder(World world) {
    FileStory story = new FileStory(world, Stage.SINGLE_REPLICA);
    Node node = world.node("n2");
    SimulatedDisk disk = story.disk(node);
    story.put(node, "kept", Stage.CHUNK_BYTES);
    Piece dead = story.put(node, "dead", Stage.CHUNK_BYTES);
    story.delete("dead");
    node.crash();
    String ownId = disk.readNote(TABLE_ID).orElseThrow();
    disk.writeNote(TABLE_ID, new UUID(0, 0).toString());
    story.expect(() -> story.laws.chunks().size() == 1, "a chunk without live pieces stays in the namespace");
    node.start();
    story.expect(() -> !disk.hasDurably(dead) || story.service(node).whyNotReady().toString().contains(ownId), "the node gives no reason");
    world.advance(story.settings.roundPause().multipliedBy(2));
    require(disk.hasDurably(dead), "Foreign files stay", "%s has deleted a file of another namespace", node);
    story.expectRefusal(story.begin(node, new Call.Get("kept", 0)), Refusal.UNAVAILABLE);
    story.expectRefusal(story.begin(node, story.newPut("refused", 100)), Refusal.UNAVAILABLE);
    disk.writeNote(TABLE_ID, ownId);
    story.end();
  }
}
