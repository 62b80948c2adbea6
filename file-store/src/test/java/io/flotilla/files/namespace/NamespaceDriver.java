package io.flotilla.files.namespace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.flotilla.codec.Level;
import io.flotilla.raft.machine.StateMachine;
import io.flotilla.raft.machine.StateView;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Applies commands to a namespace as its group would. Pins last a minute. */
final class NamespaceDriver {
  static final List<String> CHAIN = List.of("n1", "n2", "n3");
  static final Duration AFTER_HOLD = Duration.ofSeconds(61);

  private int level = Level.HIGHEST;
  private NamespaceMachine machine = newMachine();
  private long index;
  private long timeMillis;

  NamespaceDriver() {
    execute(new NamespaceCommand.CreateBucket("b", 10));
  }

  private NamespaceMachine newMachine() {
    NamespaceMachine created = new NamespaceMachine();
    created.useLevel(level);
    return created;
  }

  void useLevel(int other) {
    level = other;
    machine.useLevel(other);
  }

  static ObjectName name(String key) {
    return new ObjectName("b", key);
  }

  static Content content(String etag, Piece... pieces) {
    return new Content(List.of(pieces), etag, Optional.empty());
  }

  static Optional<Refusal> refusalIn(NamespaceReply reply) {
    return reply instanceof NamespaceReply.Refused refused ? Optional.of(refused.refusal()) : Optional.empty();
  }

  NamespaceReply execute(NamespaceCommand command) {
    return NamespaceReply.CODEC.decodeTrusted(machine.apply(++index, timeMillis, Proposal.CODEC.encode(new Proposal(60_000, 7, command))));
  }

  /** Also checks that the refused command has changed nothing. */
  void expectRefusal(Refusal refusal, NamespaceCommand command) {
    byte[] before = snapshot();
    assertThat(refusalIn(execute(command))).contains(refusal);
    assertThat(snapshot()).isEqualTo(before);
  }

  NamespaceReply ask(NamespaceQuery query) {
    byte[] reply = machine.query(NamespaceQuery.CODEC.encode(query)).orElseThrow();
    assertThat(reply.length).as("the size of a reply").isLessThan(1 << 20);
    return NamespaceReply.CODEC.decodeTrusted(reply);
  }

  long open() {
    return ((NamespaceReply.ChunkState) execute(new NamespaceCommand.Open(1, CHAIN))).chunk().orElseThrow().id();
  }

  Optional<Chunk> chunk(long id) {
    return ((NamespaceReply.ChunkState) ask(new NamespaceQuery.GetChunk(id))).chunk();
  }

  static NamespaceCommand putOf(String key, Condition condition, Piece... pieces) {
    return new NamespaceCommand.Put(name(key), content("tag", pieces), new TreeMap<>(), condition);
  }

  ObjectInfo put(String key, Piece... pieces) {
    return ((NamespaceReply.Written) execute(putOf(key, Condition.NONE, pieces))).info();
  }

  void delete(String key) {
    execute(new NamespaceCommand.Delete(List.of(new NamespaceCommand.Deletion(name(key), Condition.NONE))));
  }

  /** Keys and common prefixes of all pages. */
  List<String> listAll(Listing first) {
    List<String> all = new ArrayList<>();
    for (Optional<Listing> listing = Optional.of(first); listing.isPresent(); ) {
      NamespaceReply.ObjectPage page = (NamespaceReply.ObjectPage) ask(new NamespaceQuery.ListObjects(listing.get()));
      List<String> keys = page.objects().stream().map(NamespaceReply.ListedObject::key).toList();
      assertThat(keys).isSortedAccordingTo(NamespaceDriver::compareBytes);
      assertThat(keys.size() + page.commonPrefixes().size()).isLessThanOrEqualTo(first.maxItems());
      Stream.concat(keys.stream(), page.commonPrefixes().stream()).sorted(NamespaceDriver::compareBytes).forEach(all::add);
      listing = page.next().map(first::continuedAfter);
    }
    return all;
  }

  static int compareBytes(String one, String other) {
    return Arrays.compareUnsigned(KeyBytes.of(one), KeyBytes.of(other));
  }

  /** Lets time pass in a namespace that is first restored from its snapshot, and applies the alarms. */
  void pass(Duration time) {
    restart();
    timeMillis += time.toMillis();
    while (applyAlarm()) {
      // One alarm does a limited amount of work.
    }
  }

  void advance(Duration time) {
    timeMillis += time.toMillis();
  }

  /** Returns whether one was due. */
  boolean applyAlarm() {
    Optional<StateMachine.Alarm> due = machine.alarm().filter(alarm -> alarm.timeMillis() <= timeMillis);
    due.ifPresent(alarm -> machine.apply(++index, timeMillis, alarm.command()));
    return due.isPresent();
  }

  void restart() {
    byte[] saved = snapshot();
    List<Object> before = List.of(sizeBytes(), ask(new NamespaceQuery.Summarize()), StateView.hashesOf(machine));
    machine = newMachine();
    assertThatCode(() -> machine.restore(new ByteArrayInputStream(saved))).doesNotThrowAnyException();
    assertThat(snapshot()).isEqualTo(saved);
    assertThat(List.of(sizeBytes(), ask(new NamespaceQuery.Summarize()), StateView.hashesOf(machine))).isEqualTo(before);
  }

  byte[] snapshot() {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    assertThatCode(() -> machine.snapshot().writeTo(out)).doesNotThrowAnyException();
    return out.toByteArray();
  }

  long sizeBytes() {
    return machine.sizeBytes();
  }
}
