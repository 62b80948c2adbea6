package io.flotilla.simulation.scenario.files;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.files.chunk.Blocks;
import io.flotilla.files.namespace.Chunk;
import io.flotilla.files.namespace.Condition;
import io.flotilla.files.namespace.NamespaceCommand;
import io.flotilla.files.namespace.Piece;
import io.flotilla.files.namespace.Refusal;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/** Calls that meet failures, or take long. */
final class WriteScenarios {
  /** Head, middle, tail and writer. */
  private static final int ROLES = 4;

  private enum Fault { CRASH, PAUSE, CUT_LINK, RESET, FAILING_DISK }

  private WriteScenarios() {}

  /** The fault comes before, between or during the syncs of two runs. Unless it stops the writer, the client must not notice it. */
  static void failureInPut(World world) {
    FileStory story = new FileStory(world,
        Stage.REPLICATED.withNodes(3 + world.random().nextInt(2)).withConfig("flotilla.files.chunk-size = 1 MiB"));
    Node writer = story.anyNode();
    History.Entry put = story.begin(writer, story.newPut("large", Blocks.GROUP_BYTES + 100), Duration.ofMillis(30));
    require(world.kernel().until(() -> !story.laws.chunks().isEmpty(), FileStory.LIMIT), FileStory.PROGRESS, "no chunk is opened");
    List<Node> roles = Stream.concat(story.laws.chunks().getFirst().chain().stream().map(world::node), Stream.of(writer)).toList();
    int role = story.variant(ROLES);
    Node victim = roles.get(role);
    world.advance(Duration.ofNanos(world.random().nextLong(35_000_000)));
    Fault fault = Fault.values()[story.variant(Fault.values().length)];
    Runnable repair = inject(story, fault, victim, roles.get(role == 1 ? 2 : 1));
    if (victim == writer && (fault == Fault.CRASH || fault == Fault.PAUSE)) {
      story.expect(() -> story.laws.chunks().stream().noneMatch(Chunk::isOpen), "the chunk of a failed writer stays open");
    } else {
      story.expectSuccess(put);
      story.readAll(writer);
    }
    repair.run();
    story.end();
  }

  /** Returns what ends the fault. */
  private static Runnable inject(FileStory story, Fault fault, Node victim, Node neighbour) {
    switch (fault) {
      case CRASH -> victim.crash();
      case PAUSE -> victim.pause();
      case RESET -> story.resetLinks(victim);
      case FAILING_DISK -> story.disk(victim).become(SimulatedDisk.State.FAILING);
      case CUT_LINK -> { // It must end by itself, because it may separate the writer from the namespace's leader.
        story.world.network().cut(victim, neighbour);
        story.world.after(Duration.ofMillis(800), story.world.network()::heal);
      }
    }
    return fault == Fault.CRASH ? victim::start : () -> {
      victim.resume();
      story.disk(victim).become(SimulatedDisk.State.HEALTHY);
    };
  }

  /** One late {@code Put} finds its chunk sealed. The chunk of the other has even left the namespace. */
  static void putAfterSeal(World world) {
    FileStory story = new FileStory(world, Stage.SINGLE_REPLICA);
    Node writer = world.node("n1");
    Piece earlier = story.put(writer, "earlier", 100);
    story.late.hold(NamespaceCommand.Put.class);
    story.late.hold(NamespaceCommand.Hold.class);
    List<History.Entry> puts =
        List.of(story.begin(writer, story.newPut("sealed", 100)), story.begin(world.node("n2"), story.newPut("gone", 100)));
    story.expect(() -> story.laws.chunks().size() == 1 && !story.laws.chunkOf(earlier).isOpen(), "chunks stay open without holds");
    story.late.release(NamespaceCommand.Hold.class);
    story.late.release(NamespaceCommand.Put.class);
    puts.forEach(put -> story.expectRefusal(put, Refusal.CHUNK_SEALED));
    story.put(writer, "sealed", 100);
    story.end();
  }

  /** A run reaches the tail only after the tail's rounds have seen the chunk sealed. They must still reclaim its space. */
  static void bytesAfterSeal(World world) {
    FileStory story = new FileStory(world, Stage.SINGLE_REPLICA);
    Node writer = world.node("n1");
    Piece kept = story.put(writer, "kept", 100);
    List<Node> chain = story.laws.chunkOf(kept).chain().stream().map(world::node).toList();
    SimulatedFile ofTail = story.disk(chain.getLast()).fileOf(kept.chunk()).orElseThrow();
    world.network().cut(chain.get(1), chain.getLast());
    story.put(writer, "late", 500);
    story.expect(() -> !story.laws.chunkOf(kept).isOpen(), "the chunk of a broken chain stays open");
    world.advance(story.settings.roundPause().multipliedBy(3));
    int sealedLength = ofTail.length();
    world.network().heal();
    story.expect(() -> ofTail.length() > sealedLength, "the late run does not arrive");
    story.end();
  }

  /** A read outlasts its object, the hold of the deletion, and the compaction of its chunk. A copy outlasts its source. */
  static void slowRead(World world) {
    FileStory story = new FileStory(world, Stage.SINGLE_REPLICA);
    Node writer = story.anyNode();
    story.put(writer, "read", 100);
    story.put(writer, "source", 100);
    Piece filler = story.put(writer, "filler", Stage.CHUNK_BYTES);
    story.call(story.anyNode(), new Call.Copy("source", "copy", Condition.NONE));
    History.Entry read = story.begin(story.anyNode(), new Call.Get("read", 0), story.settings.holdTime().plusSeconds(1));
    story.readAll(writer);
    List.of("filler", "source", "read").forEach(story::delete);
    story.expectSuccess(read);
    require(story.running().stream().noneMatch(node -> story.disk(node).hasDurably(filler)), FileStory.PROGRESS,
        "the chunk was not compacted during the read");
    story.end();
  }

  /** Conditional writes race, uploads end or are abandoned, and then all nodes restart from snapshots. */
  static void uploadsAndConditions(World world) {
    FileStory story = new FileStory(world, Stage.REPLICATED.withConfig("flotilla.raft.snapshot-after-entries = 10"));
    IntFunction<Body> body = length -> Body.random(world.random(), length);
    story.running().stream().map(node -> story.begin(node, new Call.Put("a", body.apply(50), new Condition.IfAbsent()))).toList()
        .forEach(story::answerOf);
    Condition unchanged = new Condition.IfMatch(List.of(story.history.model().get("a").etag()));
    // Each part but the last needs 5 MiB, which is too slow for all seeds.
    List<Body> parts = story.variant(50) == 0 ? List.of(body.apply(5 << 20), body.apply(50)) : List.of(body.apply(50));
    story.call(story.anyNode(), new Call.Upload("a", parts, unchanged));
    for (Call stale : List.of(new Call.Upload("a", List.of(body.apply(50)), unchanged), new Call.Delete("a", unchanged))) {
      story.expectRefusal(story.begin(story.anyNode(), stale), Refusal.CONDITION_FAILED);
    }
    world.nodes().forEach(Node::crash);
    world.nodes().forEach(Node::start);
    story.awaitReady();
    story.late.repeatAny(world.random());
    story.put(story.anyNode(), "b", 50);
    story.end();
  }
}
