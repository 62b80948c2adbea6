package io.flotilla.kv.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.codec.MalformedException;
import io.flotilla.kv.CopyPage;
import io.flotilla.kv.CopyProgress;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvCommand;
import io.flotilla.kv.KvQuery;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.KvRequest.Condition;
import io.flotilla.kv.KvResult;
import io.flotilla.kv.LeaseId;
import io.flotilla.kv.Lifetime;
import io.flotilla.kv.MoveCommand;
import io.flotilla.kv.MoveCommand.Step;
import io.flotilla.kv.MoveQuery;
import io.flotilla.kv.MoveState;
import io.flotilla.kv.Ownership.Phase;
import io.flotilla.kv.Part;
import io.flotilla.kv.SessionStamp;
import io.flotilla.kv.Vote;
import io.flotilla.kv.VoteCommand;
import io.flotilla.kv.WriteCommand;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Moves the keys from "b" to "d" from g1 to g2, step by step. */
class MovesTest {
  private static final KeyRange RANGE = new KeyRange("b", "d");
  private static final UUID SESSION = new UUID(3, 3);

  private final Machine g1 = new Machine(new KvStateMachine("g1", 0));
  private final Machine g2 = new Machine(new KvStateMachine("g2", 0));

  @Test
  void theKeysAndTheirSessionsMove() throws IOException {
    g1.put("a", "stays");
    g1.put("b", "moves");
    g1.put("c", "is deleted meanwhile");
    g1.put("d", "stays");
    advance(g2, 5, Step.TAKE_OVER);
    advance(g1, 5, Step.HAND_OVER);
    copyPass(false);
    g1.delete("c");
    KvReply appended = g1.apply(SESSION, 0, 0, Machine.putOf("bb", "is new", Condition.ALWAYS));
    copyPass(false);
    advance(g2, 5, Step.ACTIVATE);
    assertThat(phase(g2)).as("the copy is not complete").isEqualTo(Phase.TAKING_OVER);

    advance(g1, 5, Step.FREEZE);
    assertThat(result(g1, "b")).isEqualTo(new KvResult.Elsewhere("g2"));
    g2.restore(g2.snapshot());
    copyPass(true);
    advance(g2, 5, Step.ACTIVATE);
    advance(g1, 5, Step.RELEASE);
    assertThat(g2.get("b")).usingRecursiveComparison().isEqualTo(new KvReply.Found(Machine.bytes("moves"), 1, 2));
    assertThat(g2.createdRevision("b")).isEqualTo(2);
    assertThat(g2.get("c")).isEqualTo(new KvReply.NotFound());
    assertThat(g2.apply(SESSION, 0, 0, Machine.putOf("bb", "is new", Condition.ALWAYS))).as("a retry").isEqualTo(appended);
    assertThat(result(g2, "a")).isEqualTo(new KvResult.Elsewhere("g1"));
    assertThat(g1.get("d")).isInstanceOf(KvReply.Found.class);
    assertThat(phase(g1)).isEqualTo(Phase.ABSENT);
  }

  @Test
  void lateCommandsOfACancelledMoveHaveNoEffect() {
    advance(g1, 5, Step.RESUME);
    advance(g2, 5, Step.DISCARD);
    advance(g1, 5, Step.HAND_OVER);
    advance(g1, 5, Step.FREEZE);
    advance(g2, 5, Step.TAKE_OVER);
    assertThat(phase(g1)).isEqualTo(Phase.SERVING);
    assertThat(phase(g2)).isEqualTo(Phase.ABSENT);
  }

  @Test
  void aPassEndsEvenIfSessionsWithTheSameTimeFillAPage() {
    for (int session = 0; session < 8_000; session++) {
      g1.apply(new UUID(5, session), 0, 0, Machine.putOf("b", "", Condition.ALWAYS));
    }
    g1.timeMillis++;
    g1.put("b", "later");
    advance(g2, 5, Step.TAKE_OVER);
    advance(g1, 5, Step.HAND_OVER);

    copyPass(false);

    assertThat(progress().pages()).isEqualTo(2);
  }

  @Test
  void aBatchWhoseKeysWereDividedMustBeSentAgainUnlessItWasAppliedBefore() {
    KvRequest.Batch batch = new KvRequest.Batch(List.of(Machine.putOf("a", "", Condition.ALWAYS), Machine.putOf("b", "", Condition.ALWAYS)));
    WriteCommand first = new WriteCommand(new SessionStamp(SESSION, 0), 0, Machine.BOUNDS, batch);
    KvReply applied = g1.apply(first);
    advance(g1, 5, Step.HAND_OVER);
    advance(g1, 5, Step.FREEZE);

    assertThat(g1.apply(first)).isEqualTo(applied);
    assertThat(Machine.decoded(g1.applyRaw(KvCommand.CODEC.encode(new KvCommand.Refuse(first, new KvReply.Invalid("divided")))))).isEqualTo(applied);
    assertThat(g1.applyRaw(KvCommand.CODEC.encode(new WriteCommand(new SessionStamp(SESSION, 1), 1, Machine.BOUNDS, batch))))
        .isEqualTo(KvResult.CODEC.encode(new KvResult.TryLater()));
  }

  @Test
  void theTimeOfALeaseStandsStillWhileItIsFrozen() throws IOException {
    LeaseId lease = ((KvReply.Granted) g1.apply(new KvRequest.Grant(Key.of("b"), new Lifetime.Ttl(Duration.ofSeconds(3))))).lease();
    advance(g1, 5, Step.HAND_OVER);
    g1.timeMillis += 1_000;
    advance(g1, 5, Step.FREEZE);
    g1.restore(g1.snapshot());
    assertThat(g1.machine.alarm()).isEmpty();
    g1.timeMillis += 20_000;
    advance(g1, 5, Step.RESUME);
    assertThat(((KvReply.LeaseState) g1.apply(new KvRequest.InspectLease(lease))).left()).hasSeconds(2);
  }

  @Test
  void aGroupReleasesItsLastKeysOnlyWhenItsVotesAreClosed() {
    Part part = commitAndFreeze(KeyRange.ALL);

    advance(g1, 6, KeyRange.ALL, Step.RELEASE);
    assertThat(phase(g1)).isNotEqualTo(Phase.ABSENT);

    g1.vote(new VoteCommand.Forget(List.of(part)));
    advance(g1, 6, KeyRange.ALL, Step.RELEASE);
    assertThat(phase(g1)).isEqualTo(Phase.ABSENT);
  }

  @Test
  void aCancelledCopyIsDiscardedDespiteOpenVotes() {
    KeyRange rest = new KeyRange("b", "");
    List.of(Step.HAND_OVER, Step.FREEZE, Step.RELEASE).forEach(step -> advance(g1, 4, rest, step));
    advance(g1, 5, Step.TAKE_OVER);
    commitAndFreeze(new KeyRange("", "b"));
    assertThat(phase(g1)).isEqualTo(Phase.TAKING_OVER);

    advance(g1, 5, Step.DISCARD);

    assertThat(phase(g1)).isEqualTo(Phase.ABSENT);
  }

  /** Leaves g1 with a committed part that is not forgotten yet, and with this range frozen by move 6. */
  private Part commitAndFreeze(KeyRange range) {
    Part part = new Part(SESSION, "g1", 0, Long.MAX_VALUE);
    g1.vote(new VoteCommand.Commit(part, ((Vote.Yes) g1.prepare(part, "a")).findings().then()));
    List.of(Step.HAND_OVER, Step.FREEZE).forEach(step -> advance(g1, 6, range, step));
    return part;
  }

  /** Copies pages until the pass has ended. */
  private void copyPass(boolean isLast) {
    int pass = progress().pass();
    while (progress().pass() == pass) {
      assertThat(progress().pages()).isLessThan(10);
      CopyPage page = decode(() -> CopyPage.CODEC.decode(g1.machine.query(
          KvQuery.CODEC.encode(new MoveQuery.ReadPage(5, RANGE, progress()))).orElseThrow()));
      apply(g2, new MoveCommand.Import(5, RANGE, progress().pages(), page));
      MoveState afterRetry = apply(g2, new MoveCommand.Import(5, RANGE, page.progress().orElseThrow().pages() - 1, page));
      assertThat(afterRetry.copy()).isEqualTo(page.progress());
    }
    assertThat(progress().isComplete()).isEqualTo(isLast);
  }

  private CopyProgress progress() {
    return state(g2).copy().orElseThrow();
  }

  private static void advance(Machine machine, long number, Step step) {
    advance(machine, number, RANGE, step);
  }

  private static void advance(Machine machine, long number, KeyRange range, Step step) {
    MoveState _ = apply(machine, new MoveCommand.Advance(number, range, "g2", step));
  }

  private static MoveState apply(Machine machine, MoveCommand command) {
    return decode(() -> MoveState.CODEC.decode(machine.applyRaw(KvCommand.CODEC.encode(command))));
  }

  private static Phase phase(Machine machine) {
    return state(machine).ownership().phase();
  }

  private static MoveState state(Machine machine) {
    return decode(() -> MoveState.CODEC.decode(machine.machine.query(KvQuery.CODEC.encode(new MoveQuery.GetState(RANGE))).orElseThrow()));
  }

  private static KvResult result(Machine machine, String key) {
    WriteCommand write = new WriteCommand(new SessionStamp(new UUID(4, 4), 0), 0, Machine.BOUNDS,
        Machine.putOf(key, "", Condition.ALWAYS));
    return decode(() -> KvResult.CODEC.decode(machine.applyRaw(KvCommand.CODEC.encode(write))));
  }

  private interface Decoding<T> {
    T run() throws MalformedException;
  }

  private static <T> T decode(Decoding<T> decoding) {
    try {
      return decoding.run();
    } catch (MalformedException e) {
      throw new AssertionError(e);
    }
  }
}
