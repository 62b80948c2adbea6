package io.flotilla.kv.store;

import static io.flotilla.kv.store.Machine.putOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.kv.Claim;
import io.flotilla.kv.Findings;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.KvRequest.Condition;
import io.flotilla.kv.Part;
import io.flotilla.kv.SessionStamp;
import io.flotilla.kv.Vote;
import io.flotilla.kv.VoteCommand;
import io.flotilla.kv.WriteCommand;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Short commands whose replies or votes keep a copy of a large value. */
class LargeCopiesTest {
  private static final int VALUE_BYTES = 1_000_000;
  /** The sessions exceed their limit with the third large reply. */
  private static final WriteCommand.Bounds BOUNDS = new WriteCommand.Bounds(1 << 20, 3_600_000, 2_500_000, 0);
  private static final UUID SESSION = new UUID(7, 7);
  private static final UUID OTHER = new UUID(8, 8);

  private final Machine group = new Machine();

  @BeforeEach
  void storeValues() {
    group.machine.useLevel(8);
    storeLargeValue("large");
    group.put("small", "1");
  }

  @Test
  void aLargeReplyIsRefusedWithoutAnEffectWhileTheSessionsAreFull() {
    List<KvReply> replies = IntStream.range(0, 10).mapToObj(sequence -> putAndGet(SESSION, sequence, 0, "large")).toList();

    assertThat(replies.subList(0, 3)).hasOnlyElementsOfType(KvReply.BatchApplied.class);
    assertThat(replies.subList(3, 10)).hasOnlyElementsOfType(KvReply.Conflict.class);
    assertThat(((KvReply.Found) group.get("written")).version()).isEqualTo(3);
    assertThat(putAndGet(OTHER, 0, 0, "small")).isInstanceOf(KvReply.BatchApplied.class);
    assertThat(putAndGet(SESSION, 2, 0, "large")).isInstanceOf(KvReply.BatchApplied.class);
  }

  @Test
  void smallRepliesDoNotCount() {
    IntStream.range(0, 20_000).forEach(session -> putAndGet(new UUID(0, session), 0, 0, "small"));

    assertThat(putAndGet(SESSION, 0, 0, "large")).isInstanceOf(KvReply.BatchApplied.class);
  }

  @Test
  void aRestoredReplicaDecidesAlike() throws IOException {
    fillSessions();
    group.restore(group.snapshot());

    assertThat(putAndGet(OTHER, 0, 0, "large")).isInstanceOf(KvReply.Conflict.class);
  }

  @Test
  void confirmedRepliesMakeRoom() {
    fillSessions();

    assertThat(putAndGet(SESSION, 3, 3, "large")).isInstanceOf(KvReply.BatchApplied.class);
  }

  @Test
  void idleSessionsMakeRoomAfterAMinute() {
    fillSessions();
    group.timeMillis += 30_000;
    assertThat(putAndGet(OTHER, 0, 0, "large")).isInstanceOf(KvReply.Conflict.class);

    group.timeMillis += 30_001;
    assertThat(putAndGet(OTHER, 1, 1, "large")).isInstanceOf(KvReply.BatchApplied.class);
  }

  @Test
  void anOlderLogIsReplayedWithoutTheLimit() {
    group.machine.useLevel(7);
    fillSessions();

    assertThat(putAndGet(OTHER, 0, 0, "large")).isInstanceOf(KvReply.BatchApplied.class);
  }

  @Test
  void aPartOfATransactionNeedsRoomForItsReplyToo() {
    fillSessions();

    assertThat(((Vote.Yes) prepare(0, getOf("large"))).findings().then()).isInstanceOf(KvReply.Conflict.class);
  }

  @Test
  void aPartIsRefusedWhileTheOpenVotesAreTooLarge() {
    IntStream.range(0, 40).forEach(number -> storeLargeValue("large" + number));
    List<Vote> votes = IntStream.range(0, 40).mapToObj(number -> prepare(number, appendTo("large" + number))).toList();

    assertThat(votes.subList(0, 34)).hasOnlyElementsOfType(Vote.Yes.class);
    assertThat(votes.subList(34, 40)).containsOnly(new Vote.No(new KvReply.Unavailable(KvReply.Reason.OVERLOADED)));
    group.vote(new VoteCommand.Abort(partOf(0), false));
    assertThat(prepare(40, appendTo("large39"))).isInstanceOf(Vote.Yes.class);
  }

  private void fillSessions() {
    IntStream.range(0, 3).forEach(sequence -> putAndGet(SESSION, sequence, 0, "large"));
  }

  private void storeLargeValue(String key) {
    SessionStamp stamp = new SessionStamp(UUID.nameUUIDFromBytes(Machine.bytes(key)), 0);
    group.apply(new WriteCommand(stamp, 0, BOUNDS, putOf(key, "v".repeat(VALUE_BYTES), Condition.ALWAYS)));
  }

  private KvReply putAndGet(UUID session, long sequence, long firstOutstanding, String key) {
    KvRequest.Batch batch = new KvRequest.Batch(List.of(putOf("written", "", Condition.ALWAYS), getOf(key)));
    return group.apply(new WriteCommand(new SessionStamp(session, sequence), firstOutstanding, BOUNDS, batch));
  }

  private Vote prepare(int number, KvRequest.Operation operation) {
    Part part = partOf(number);
    WriteCommand write = new WriteCommand(new SessionStamp(part.transaction(), 0), 0, BOUNDS, new KvRequest.Batch(List.of(operation)));
    return group.vote(new VoteCommand.Prepare(part, List.of(part), new Claim(part.transaction(), 0, false), write,
        new Findings.Positions(List.of(), List.of(0), List.of())));
  }

  private static Part partOf(int number) {
    return new Part(new UUID(9, number), "g1", 0, Long.MAX_VALUE);
  }

  private static KvRequest.Get getOf(String key) {
    return new KvRequest.Get(Key.of(key), KvRequest.Consistency.LINEARIZABLE);
  }

  private static KvRequest.Append appendTo(String key) {
    return new KvRequest.Append(Key.of(key), Machine.bytes("!"), Condition.ALWAYS);
  }
}
