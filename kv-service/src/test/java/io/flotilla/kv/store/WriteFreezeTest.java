package io.flotilla.kv.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.kv.BackupCommand;
import io.flotilla.kv.BackupQuery;
import io.flotilla.kv.BackupState;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvCommand;
import io.flotilla.kv.KvQuery;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.KvResult;
import io.flotilla.kv.Part;
import io.flotilla.kv.RestoreCommand;
import io.flotilla.kv.SavedKey;
import io.flotilla.kv.SessionStamp;
import io.flotilla.kv.VoteCommand;
import io.flotilla.kv.WriteCommand;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WriteFreezeTest {
  private static final UUID ID = new UUID(3, 3);
  private static final UUID OWNER = new UUID(4, 4);
  private static final long VIEW_BYTES = 1_000;

  private final Machine group = atLevelTwo();

  private static Machine atLevelTwo() {
    Machine group = new Machine(new KvStateMachine("g1", 0, () -> { }, new ViewBudget(VIEW_BYTES)));
    group.machine.useLevel(2);
    return group;
  }

  private static BackupState tell(Machine group, KvCommand command) {
    return BackupState.CODEC.decodeTrusted(group.applyRaw(KvCommand.CODEC.encode(command)));
  }

  private long hold() {
    return tell(group, new BackupCommand.HoldWrites(ID, OWNER, 1_000)).hold().orElseThrow().index();
  }

  private void cut() {
    tell(group, new BackupCommand.Cut(ID, hold(), 60_000));
  }

  private BackupQuery.Page page(Key from) {
    byte[] query = KvQuery.CODEC.encode(new BackupQuery.ReadCut(ID, KeyRange.ALL, from));
    return BackupQuery.Page.CODEC.decodeTrusted(group.machine.query(query).orElseThrow());
  }

  private BackupQuery.Page firstPage() {
    return page(Key.atLeast(new byte[0]));
  }

  private static KvResult tryPut(Machine group) {
    WriteCommand put = new WriteCommand(new SessionStamp(OWNER, 0), 0, Machine.BOUNDS,
        Machine.putOf("a", "1", KvRequest.Condition.ALWAYS));
    return KvResult.CODEC.decodeTrusted(group.applyRaw(KvCommand.CODEC.encode(put)));
  }

  @Test
  void aGroupOfLevelOneRefusesAHold() {
    Machine old = new Machine();
    byte[] reply = old.applyRaw(KvCommand.CODEC.encode(new BackupCommand.HoldWrites(ID, OWNER, 1_000)));
    assertThat(Machine.decoded(reply)).isInstanceOf(KvReply.Invalid.class);
    assertThat(tryPut(old)).isInstanceOf(KvReply.Written.class);
  }

  @Test
  void aRepeatedHoldDoesNotLastLonger() {
    long index = hold();
    group.timeMillis += 900;
    assertThat(hold()).isEqualTo(index);
    assertThat(tryPut(group)).isInstanceOf(KvResult.Busy.class);
    group.timeMillis += 101;
    assertThat(tryPut(group)).isInstanceOf(KvReply.Written.class);
  }

  @Test
  void aSnapshotHasTheHold() throws IOException {
    hold();
    Machine replica = atLevelTwo();
    replica.restore(group.snapshot());
    assertThat(replica.snapshot()).isEqualTo(group.snapshot());
    assertThat(tryPut(replica)).isInstanceOf(KvResult.Busy.class);
  }

  @Test
  void aSnapshotKeepsAGroupClosed() throws IOException {
    tell(group, new RestoreCommand.CloseForRestore(5, "backup"));
    Machine replica = atLevelTwo();
    replica.restore(group.snapshot());
    assertThat(tryPut(replica)).isInstanceOf(KvResult.TryLater.class);
    assertThat(tell(replica, new RestoreCommand.OpenAfterRestore(5)).revision()).isEqualTo(5);
    assertThat(tryPut(replica)).isInstanceOf(KvReply.Written.class);
  }

  @Test
  void pagesHaveEachKeyOnceAsItWasAtTheCut() {
    List<String> keys = IntStream.range(0, 5_000).mapToObj("key %04d"::formatted).toList();
    keys.forEach(key -> group.put(key, "old"));
    cut();
    group.put(keys.getLast(), "new");
    group.delete(keys.getFirst());
    group.put("later", "new");

    List<SavedKey> read = new ArrayList<>();
    int pages = 0;
    for (Optional<Key> from = Optional.of(Key.atLeast(new byte[0])); from.isPresent(); pages++) {
      BackupQuery.Keys page = (BackupQuery.Keys) page(from.get());
      read.addAll(page.keys());
      from = page.next();
    }
    assertThat(pages).isGreaterThan(1);
    assertThat(read).extracting(saved -> saved.key().toString()).isEqualTo(keys);
    assertThat(read).extracting(SavedKey::value).containsOnly(Machine.bytes("old"));
  }

  @Test
  void onlyTheReplacedValuesOfTheViewCountTowardsItsLimit() {
    IntStream.range(0, 20).forEach(i -> group.put("key " + i, "old"));
    cut();
    for (int i = 0; i < 100; i++) {
      group.put("key 0", "again");
      group.put("new key " + i, "new");
      Part part = new Part(new UUID(9, i), "g1", 0, group.timeMillis + 1_000);
      group.prepare(part, "key 1");
      group.vote(new VoteCommand.Abort(part, false));
    }
    assertThat(firstPage()).isInstanceOf(BackupQuery.Keys.class);

    IntStream.range(0, 20).forEach(i -> group.delete("key " + i));
    assertThat(firstPage()).isInstanceOfSatisfying(BackupQuery.NoView.class, lost -> assertThat(lost.reason()).contains("heap"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSavedKeyKnowsAboutHowMuchMemoryItTakes(boolean isLeased) {
    Optional<SavedKey.Lease> lease = Optional.of(new SavedKey.Lease(1, "app", Duration.ofMinutes(1), Duration.ZERO));
    List<SavedKey> keys = IntStream.range(0, 100)
        .mapToObj(i -> new SavedKey(Key.of("key " + i), new byte[i], 1, 1, 1, lease.filter(_ -> isLeased))).toList();
    tell(group, new RestoreCommand.CloseForRestore(5, "backup"));
    tell(group, new RestoreCommand.LoadKeys(5, keys));
    assertThat(keys.stream().mapToLong(SavedKey::sizeBytes).sum()).isCloseTo(group.machine.sizeBytes(), Percentage.withPercentage(5));
  }

  @Test
  void aLateHoldDoesNotEndALaterAttempt() {
    cut();
    tell(group, new BackupCommand.HoldWrites(new UUID(5, 5), OWNER, 1_000));
    assertThat(firstPage()).isInstanceOf(BackupQuery.Keys.class);
  }

  @Test
  void aGroupIsNotClosedWhileItIsHeldOrHasNoShards() {
    hold();
    assertThat(tell(group, new RestoreCommand.CloseForRestore(5, "backup")).isClosed()).isFalse();
    Machine spare = new Machine(new KvStateMachine("g2", 0));
    spare.machine.useLevel(2);
    assertThat(tell(spare, new RestoreCommand.CloseForRestore(5, "backup")).isClosed()).isFalse();
  }

  @Test
  void anAbandonedRestoreCannotCloseTheGroupLater() {
    tell(group, new RestoreCommand.AbandonRestore(5));
    assertThat(tell(group, new RestoreCommand.CloseForRestore(5, "backup")).isClosed()).isFalse();
    assertThat(tell(group, new RestoreCommand.CloseForRestore(6, "backup")).isClosed()).isTrue();
  }

  @Test
  void aGroupWithLoadedKeysStaysClosedIfItsRestoreIsAbandoned() {
    tell(group, new RestoreCommand.CloseForRestore(5, "backup"));
    tell(group, new RestoreCommand.LoadKeys(5, List.of(new SavedKey(Key.of("a"), new byte[0], 1, 1, 1, Optional.empty()))));
    assertThat(tell(group, new RestoreCommand.AbandonRestore(5)).isClosed()).isTrue();
  }

  @Test
  void aViewHasEvenTheKeysThatAreNotUtf8() {
    group.apply(new KvRequest.Put(new Key(new byte[] {-1, 1}), new byte[0], KvRequest.Condition.ALWAYS));
    cut();
    assertThat(((BackupQuery.Keys) firstPage()).keys()).hasSize(1);
  }

  @Test
  void aGroupThatHasReachedTheRevisionOfARestoreIsNotClosedForIt() {
    group.applyRaw(KvCommand.CODEC.encode(new KvCommand.RaiseRevision(5)));
    assertThat(tell(group, new RestoreCommand.CloseForRestore(5, "backup")).isClosed()).isFalse();
  }
}
