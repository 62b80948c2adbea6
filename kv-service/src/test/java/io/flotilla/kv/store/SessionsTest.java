package io.flotilla.kv.store;

import static io.flotilla.kv.store.Machine.putOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.kv.Key;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvReply.ConditionFailed;
import io.flotilla.kv.KvReply.SequenceSuperseded;
import io.flotilla.kv.KvReply.Written;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.KvRequest.Append;
import io.flotilla.kv.KvRequest.Condition;
import io.flotilla.kv.KvResult;
import io.flotilla.kv.RowMutated;
import io.flotilla.kv.SessionStamp;
import io.flotilla.kv.WriteCommand;
import io.flotilla.kv.row.Family;
import io.flotilla.kv.row.Mutation;
import io.flotilla.kv.row.TableRules;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class SessionsTest {
  private static final UUID SESSION = new UUID(7, 7);
  private static final UUID OTHER = new UUID(8, 8);
  private final Machine machine = new Machine();

  @Test
  void aRepeatedWriteGetsTheFirstReplyAndChangesNothing() {
    KvReply first = append(SESSION, 0, 0);
    append(OTHER, 0, 0);
    assertThat(append(SESSION, 0, 0)).isEqualTo(first).isEqualTo(new Written(1, 1, 1));
    assertThat(append(OTHER, 1, 1)).isEqualTo(new Written(3, 3, 3));
  }

  @Test
  void aRepeatedWriteWithAFailedConditionFailsAgain() {
    KvReply failed = machine.apply(SESSION, 0, 0, putOf("a", "1", new Condition.VersionIs(1)));
    machine.put("a", "1");
    assertThat(machine.apply(SESSION, 0, 0, putOf("a", "1", new Condition.VersionIs(1)))).isEqualTo(failed)
        .isEqualTo(new ConditionFailed(0, 0, 0));
  }

  @Test
  void anotherWriteWithAUsedStampIsRefusedEvenAfterASnapshot() throws IOException {
    List<KvRequest.Write> writes = List.of(putOf("a", "b1", Condition.ALWAYS), putOf("ab", "1", Condition.ALWAYS),
        putOf("a", "b2", Condition.ALWAYS), putOf("a", "b1", new Condition.Absent()), letter(),
        new KvRequest.Delete(Key.of("a"), Condition.ALWAYS), new KvRequest.Batch(List.of(letter())),
        increment("r", 1), increment("s", 1));
    for (KvRequest.Write first : writes) {
      Machine group = new Machine();
      group.machine.useLevel(8);
      KvResult reply = group.ask(stamped(first));
      group.restore(group.snapshot());
      for (KvRequest.Write second : writes) {
        if (second.equals(first)) {
          assertThat(group.ask(stamped(second))).isEqualTo(reply);
        } else {
          assertThat(group.ask(stamped(second))).isInstanceOf(KvReply.Conflict.class);
        }
      }
    }
  }

  @Test
  void aRetryMayHaveOtherLimitsAndAnotherTime() {
    machine.machine.useLevel(8);
    KvResult first = machine.ask(stamped(increment("r", 1)));
    WriteCommand retry = new WriteCommand(new SessionStamp(SESSION, 0), 0, Machine.BOUNDS.withHistory(7), increment("r", 2));
    assertThat(machine.ask(retry)).isInstanceOf(RowMutated.class).isEqualTo(first);
  }

  @Test
  void aWriteFromBeforeLevel8HasNoChecksum() {
    machine.machine.useLevel(7);
    KvResult first = machine.ask(stamped(letter()));
    assertThat(machine.ask(stamped(putOf("b", "", Condition.ALWAYS)))).as("old logs are replayed").isEqualTo(first);
    machine.machine.useLevel(8);
    assertThat(machine.ask(stamped(letter()))).isEqualTo(first);
  }

  @Test
  void writesOfOneSessionMayArriveInAnyOrder() {
    KvReply third = append(SESSION, 2, 0);
    KvReply first = append(SESSION, 0, 0);
    KvReply second = append(SESSION, 1, 0);
    assertThat(append(SESSION, 0, 0)).isEqualTo(first).isEqualTo(new Written(2, 2, 2));
    assertThat(append(SESSION, 1, 0)).isEqualTo(second);
    assertThat(append(SESSION, 2, 0)).isEqualTo(third);
  }

  @Test
  void writesBeforeTheFirstOutstandingOneAreNeverAppliedAgain() {
    append(SESSION, 0, 0);
    append(SESSION, 1, 0);
    append(SESSION, 5, 1);
    assertThat(append(SESSION, 0, 0)).isEqualTo(new SequenceSuperseded(5));
    assertThat(append(SESSION, 1, 0)).as("still kept").isEqualTo(new Written(2, 2, 2));
    assertThat(append(SESSION, 4, 1)).as("arrives late, but is still outstanding").isEqualTo(new Written(4, 4, 4));
  }

  @Test
  void aSessionWithOneWriteAtATimeKeepsOneReply() {
    append(SESSION, 0, 0);
    long sizeBytes = machine.machine.sizeBytes();
    for (int i = 1; i < 20; i++) {
      append(SESSION, i, i);
    }
    assertThat(machine.machine.sizeBytes() - sizeBytes).isLessThan(64); // The value has grown by 19 bytes.
  }

  @Test
  void anUnusedSessionExpires() {
    append(SESSION, 0, 0);
    machine.timeMillis += Machine.BOUNDS.sessionTimeoutMillis();
    assertThat(append(SESSION, 0, 0)).as("at the timeout").isEqualTo(new Written(1, 1, 1));
    machine.timeMillis += Machine.BOUNDS.sessionTimeoutMillis() + 1;
    assertThat(append(SESSION, 0, 0)).as("after the timeout").isEqualTo(new Written(2, 2, 2));
  }

  @Test
  void aSessionStaysForAMinuteEvenWithoutRoom() {
    WriteCommand.Bounds roomForOne = new WriteCommand.Bounds(32, 3_600_000, 1, 0);
    append(SESSION, roomForOne);
    machine.timeMillis += 59_000;
    KvReply first = append(OTHER, roomForOne);
    machine.timeMillis += 2_000;
    assertThat(append(OTHER, roomForOne)).as("a second copy of the command").isEqualTo(first).isEqualTo(new Written(2, 2, 2));
    machine.timeMillis += 60_001;
    append(new UUID(9, 9), roomForOne);
    assertThat(append(OTHER, roomForOne)).as("removed to make room").isEqualTo(new Written(4, 4, 4));
  }

  @Test
  void sessionsSurviveASnapshot() throws IOException {
    KvReply first = append(SESSION, 3, 2);
    KvReply second = append(SESSION, 2, 2);
    long sizeBytes = machine.machine.sizeBytes();
    machine.restore(machine.snapshot());
    assertThat(machine.machine.sizeBytes()).isEqualTo(sizeBytes);
    assertThat(append(SESSION, 3, 2)).isEqualTo(first);
    assertThat(append(SESSION, 2, 2)).isEqualTo(second);
    assertThat(append(SESSION, 1, 1)).isEqualTo(new SequenceSuperseded(3));
  }

  @Test
  void theSizeOfASessionDependsOnlyOnItsOutstandingWrites() {
    for (int i = 0; i < 100; i++) {
      machine.apply(SESSION, i, 0, putOf("a", "1", Condition.ALWAYS));
    }
    for (int i = 100; i < 200; i++) {
      machine.apply(SESSION, i, i - 99, putOf("a", "1", Condition.ALWAYS));
    }
    long sizeBytes = machine.machine.sizeBytes();
    for (int i = 200; i < 5_000; i++) {
      machine.apply(SESSION, i, i - 99, putOf("a", "1", Condition.ALWAYS));
    }
    assertThat(machine.machine.sizeBytes() - sizeBytes).isLessThan(3_000);
  }

  private KvReply append(UUID session, long sequence, long firstOutstanding) {
    return machine.apply(session, sequence, firstOutstanding, letter());
  }

  private KvReply append(UUID session, WriteCommand.Bounds bounds) {
    return machine.apply(new WriteCommand(new SessionStamp(session, 0), 0, bounds, letter()));
  }

  private static WriteCommand stamped(KvRequest.Write write) {
    return new WriteCommand(new SessionStamp(SESSION, 0), 0, Machine.BOUNDS, write);
  }

  private static KvRequest.Write increment(String row, long nowMicros) {
    TableRules rules = new TableRules(new TreeMap<>(Map.of("f", Family.keeping(1))), nowMicros);
    return new KvRequest.MutateRow("t", row, Mutation.of(Mutation.increment("f:n", 1)), rules);
  }

  private static Append letter() {
    return new Append(Key.of("a"), Machine.bytes("x"), Condition.ALWAYS);
  }
}
