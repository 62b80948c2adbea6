package io.flotilla.kv.store;

import static io.flotilla.kv.store.Machine.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.codec.Level;
import io.flotilla.kv.BackupCommand;
import io.flotilla.kv.CacheHold;
import io.flotilla.kv.Change;
import io.flotilla.kv.ChangesQuery;
import io.flotilla.kv.HistoryEntry;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvCommand;
import io.flotilla.kv.KvQuery;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.KvRequest.Condition;
import io.flotilla.kv.KvRequest.DeleteRange;
import io.flotilla.kv.KvRequest.ReverseScan;
import io.flotilla.kv.KvRequest.Scan;
import io.flotilla.kv.KvResult;
import io.flotilla.kv.LeaseId;
import io.flotilla.kv.Lifetime;
import io.flotilla.kv.RangeDeleted;
import io.flotilla.kv.ReverseCursor;
import io.flotilla.kv.ScanCursor;
import io.flotilla.kv.SessionStamp;
import io.flotilla.kv.Topic;
import io.flotilla.kv.WatchId;
import io.flotilla.kv.WriteCommand;
import io.flotilla.persistence.SnapshotFiles;
import io.flotilla.raft.machine.Spilling;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The limits and side effects of range deletions and reverse scans. {@link AgainstModelTest} checks their results. */
class RangeRequestsTest {
  private static final KeyRange RANGE = KeyRange.prefix("a/");
  private static final DeleteRange ALL = new DeleteRange(RANGE);
  private static final Scan SCAN =
      new Scan(bytes("a/"), Optional.empty(), Optional.empty(), 100, Optional.empty(), KvRequest.Consistency.LINEARIZABLE);
  private static final int MEBIBYTE = 1 << 20;
  private static final WriteCommand.Bounds ROOMY = new WriteCommand.Bounds(MEBIBYTE, 60_000, MEBIBYTE, MEBIBYTE);

  private final Machine group = new Machine();
  private long sequence;

  @BeforeEach
  void raiseLevel() {
    group.machine.useLevel(Level.HIGHEST);
  }

  private KvResult write(KvRequest.Write write) {
    long next = sequence++;
    return group.ask(new WriteCommand(new SessionStamp(new UUID(9, 9), next), next, ROOMY, write));
  }

  private void fill(int keys, int keyBytes, int valueBytes) {
    for (int i = 0; i < keys; i++) {
      Key key = Key.of(("a/%0" + (keyBytes - 2) + "d").formatted(i));
      assertThat(write(new KvRequest.Put(key, new byte[valueBytes], Condition.ALWAYS))).isInstanceOf(KvReply.Written.class);
    }
  }

  @Test
  void aPageEndsAtAMebibyteOfKeys() {
    fill(257, 4096, 0);
    assertThat(write(ALL)).isEqualTo(new RangeDeleted(256, Optional.of(RANGE), 258));
    assertThat(write(ALL)).isEqualTo(new RangeDeleted(1, Optional.empty(), 259));
    assertThat(write(ALL)).as("an empty page takes no revision").isEqualTo(new RangeDeleted(0, Optional.empty(), 259));
  }

  @Test
  void largeValuesEndAPage() {
    fill(17, 8, MEBIBYTE);
    assertThat(((KvReply.Scanned) group.query(new ReverseScan(SCAN))).items()).hasSize(1);
    assertThat(((KvReply.Listed) group.query(new ReverseScan(SCAN, false))).items()).hasSize(16);
    assertThat(write(ALL)).isEqualTo(new RangeDeleted(16, Optional.of(RANGE), 18));
  }

  @Test
  void watchersGetEachKeyAtOneRevision() {
    fill(2, 3, 0);
    write(ALL);
    Topic topic = Topic.prefix("a/");
    byte[] query = KvQuery.CODEC.encode(new ChangesQuery(List.of(new ChangesQuery.Question(topic, WatchId.of(topic, 2), 0))));
    ChangesQuery.Answer answer = ChangesQuery.Reply.CODEC.decodeTrusted(group.machine.query(query).orElseThrow()).answers().get(0);

    List<HistoryEntry> entries = ((ChangesQuery.Changes) answer).entries();
    assertThat(entries).extracting(HistoryEntry::revision).containsExactly(3L, 3L);
    assertThat(entries).extracting(HistoryEntry::change).containsExactly(
        new Change.Delete(Key.of("a/0"), Change.Reason.REQUESTED), new Change.Delete(Key.of("a/1"), Change.Reason.REQUESTED));
  }

  @Test
  void aFullPageOnDiskClearsItsSpanAndLeavesTheLeaseWithoutItsKey(@TempDir Path folder) throws IOException {
    fill(1_000, 8, 0);
    KvResult put = write(new KvRequest.Put(Key.of("a/"), new byte[0], Condition.ALWAYS, new Lifetime.Ttl(Duration.ofHours(1))));
    LeaseId lease = ((KvReply.Written) put).newLease().orElseThrow();
    Spilling records = group.machine.spilling().orElseThrow();
    try (RealDisk disk = new RealDisk(folder)) {
      SnapshotFiles _ = records.freeze(disk.databases).write();
      assertThat(write(ALL)).isEqualTo(new RangeDeleted(1_000, Optional.of(RANGE), 1_002));

      assertThat(records.usage().treeBytes()).as("markers").isZero();
      assertThat(((KvReply.LeaseState) write(new KvRequest.InspectLease(lease))).keyCount()).isZero();
      assertThat(((KvReply.Scanned) group.query(new ReverseScan(SCAN))).items()).extracting(KvReply.Item::key)
          .containsExactly(Key.of("a/000999"));
    }
  }

  @Test
  void aDeletionWaitsForTheNearCachesOfItsRangeAndForABackup() {
    fill(1, 3, 0);
    CacheHold hold = new CacheHold(new UUID(5, 5), "a/b");
    group.applyRaw(KvCommand.CODEC.encode(new CacheHold.Take(hold)));
    assertThat(write(new DeleteRange(KeyRange.prefix("b")))).isInstanceOf(RangeDeleted.class);
    assertThat(write(ALL)).isEqualTo(new KvResult.Busy());
    assertThat(group.machine.query(KvQuery.CODEC.encode(new CacheHold.AwaitWanted(hold)))).isPresent();

    group.applyRaw(KvCommand.CODEC.encode(new CacheHold.Release(hold)));
    group.applyRaw(KvCommand.CODEC.encode(new BackupCommand.HoldWrites(hold.id(), new UUID(6, 6), 1_000)));
    assertThat(write(ALL)).isEqualTo(new KvResult.Busy());
    group.timeMillis += 1_001;
    assertThat(write(ALL)).isEqualTo(new RangeDeleted(1, Optional.empty(), 2));
  }

  @Test
  void aCursorIsValidOnlyInItsDirectionAndRange() {
    List<KvRequest.Read> reads = List.of(SCAN.from(ReverseCursor.of(bytes("a/1"))),
        new ReverseScan(SCAN.from(ScanCursor.of(bytes("a/1")))), new ReverseScan(SCAN.from("")),
        new ReverseScan(SCAN.from(ReverseCursor.of(bytes("a")))), new ReverseScan(SCAN.from(ReverseCursor.of(bytes("b")))));
    assertThat(reads).allSatisfy(read -> assertThat(group.query(read))
        .isEqualTo(new KvReply.Invalid("cursor must come from an earlier page of the same scan")));
  }

  @Test
  void aDeletionNeedsALimitAndARangeThatCanHaveKeys() {
    assertThatIllegalArgumentException().isThrownBy(() -> new DeleteRange(RANGE, 0)).withMessageContaining("1 to 10000");
    assertThatIllegalArgumentException().isThrownBy(() -> new DeleteRange(RANGE, 10_001));
    assertThatIllegalArgumentException().isThrownBy(() -> new DeleteRange(new KeyRange("a", "a"))).withMessageContaining("before");
    assertThatIllegalArgumentException().isThrownBy(() -> new DeleteRange(KeyRange.prefix("a".repeat(4097))));
  }
}
