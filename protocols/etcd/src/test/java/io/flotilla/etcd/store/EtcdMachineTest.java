package io.flotilla.etcd.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.etcd.store.EtcdReply.Outcomes;
import io.flotilla.etcd.store.EtcdReply.State;
import io.flotilla.etcd.store.Outcome.Reason;
import io.flotilla.raft.machine.IndexCache;
import io.flotilla.raft.machine.Spilling;
import io.flotilla.raft.machine.meter.Amount;
import io.flotilla.raft.machine.meter.MeterCommand;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The limits and the order of the rows. The simulation and the comparison with a real etcd check the rest. */
class EtcdMachineTest {
  private static final Bounds BOUNDS = new Bounds(3, 100, 2);
  private static final byte[] NONE = {};

  private final EtcdMachine machine = new EtcdMachine(new PageLimits(1_000, 4));
  private long index;

  private EtcdReply apply(EtcdCommand command) {
    return EtcdReply.CODEC.decodeTrusted(machine.apply(++index, 0, EtcdCommand.CODEC.encode(command)));
  }

  private Outcome write(Write write) {
    return ((Outcomes) apply(new EtcdCommand.Batch(1, index + 1, BOUNDS, List.of(write)))).outcomes().getFirst();
  }

  private Outcome put(String key, int valueBytes, long lease) {
    return write(Transaction.of(new Operation.Put(key.getBytes(UTF_8), new byte[valueBytes], lease)));
  }

  private EtcdReply ask(EtcdQuery query) {
    return EtcdReply.CODEC.decodeTrusted(machine.query(EtcdQuery.CODEC.encode(query)).orElseThrow());
  }

  private void expectRefusal(Reason reason, Write write) {
    State before = (State) ask(new EtcdQuery.GetState());

    assertThat(write(write)).isEqualTo(new Outcome.Refused(reason));
    assertThat(ask(new EtcdQuery.GetState())).usingRecursiveComparison().isEqualTo(before);
  }

  @Test
  void afterASpillOnlyTheCurrentVersionOfAChangedKeyIsAnsweredFromMemory() {
    put("old", 1, 0);
    put("changed", 1, 0);
    Spilling spilling = machine.spilling().orElseThrow();
    var _ = spilling.freeze(null);
    put("changed", 2, 0);
    KeySpan changed = KeySpan.only("changed".getBytes(UTF_8));
    Predicate<EtcdQuery> isInMemory = query -> spilling.answersFromMemory(EtcdQuery.CODEC.encode(query));

    assertThat(isInMemory).accepts(EtcdQuery.Scan.of(changed, new EtcdQuery.AtRevision(0))).rejects(
        EtcdQuery.Scan.of(changed, new EtcdQuery.AtRevision(3)),
        EtcdQuery.Scan.of(KeySpan.only("old".getBytes(UTF_8)), new EtcdQuery.AtRevision(0)),
        EtcdQuery.Scan.of(KeySpan.only("absent".getBytes(UTF_8)), new EtcdQuery.AtRevision(0)),
        EtcdQuery.Scan.of(KeySpan.ALL, new EtcdQuery.AtRevision(0)));
    assertThat(spilling.answersFromMemory(new byte[] {-1})).isFalse();
  }

  @Test
  void afterASpillOnlyAWriteOfChangedKeysIsAppliedFromMemory() {
    put("old", 1, 0);
    Spilling spilling = machine.spilling().orElseThrow();
    var _ = spilling.freeze(null);
    put("changed", 1, 0);
    byte[] old = "old".getBytes(UTF_8);
    Operation.Put ofChanged = new Operation.Put("changed".getBytes(UTF_8), NONE, 0);
    Predicate<Write> isInMemory = write -> spilling.appliesFromMemory(
        EtcdCommand.CODEC.encode(new EtcdCommand.Batch(1, index + 1, BOUNDS, List.of(new Write.Renew(1), write))));

    assertThat(isInMemory).accepts(Transaction.of(ofChanged), Transaction.when(Condition.createdAt(ofChanged.key(), 3), ofChanged)).rejects(
        Transaction.of(new Operation.Put(old, NONE, 0)),
        Transaction.of(Transaction.when(Condition.createdAt(old, 2), ofChanged)),
        Transaction.of(new Operation.Delete(KeySpan.only(old))),
        Transaction.of(new Operation.Delete(KeySpan.ofPrefix(ofChanged.key()))));
    assertThat(spilling.appliesFromMemory(EtcdCommand.CODEC.encode(new EtcdCommand.Expire(1)))).isFalse();
  }

  private boolean isInMemory(EtcdQuery query) {
    return machine.spilling().orElseThrow().answersFromMemory(EtcdQuery.CODEC.encode(query));
  }

  private static EtcdQuery get(String key) {
    return EtcdQuery.Scan.of(KeySpan.only(key.getBytes(UTF_8)), new EtcdQuery.AtRevision(0));
  }

  private static EtcdQuery changesFrom(long revision, boolean withPrevious) {
    return new EtcdQuery.ReadChanges(KeySpan.ALL, Position.startOf(revision), Long.MAX_VALUE,
        new EtcdQuery.Wanted(true, true, true, withPrevious));
  }

  @Test
  void withTheCacheAMissingKeyNeedsNoDiskButAValueDoes() {
    put("old", 1, 0);
    Spilling spilling = machine.spilling().orElseThrow();
    var _ = spilling.freeze(null);
    ((IndexCache) spilling).growCache(1 << 20);
    Operation keep = new Operation.Put("old".getBytes(UTF_8), NONE, 0, true, false, false);
    Condition ofValue = new Condition(KeySpan.only("old".getBytes(UTF_8)), Condition.Subject.VALUE, Condition.Relation.EQUAL, 0, new byte[1]);

    assertThat(isInMemory(get("missing"))).isTrue();
    assertThat(isInMemory(get("old"))).isFalse();
    assertThat(List.of(Transaction.of(keep), Transaction.when(ofValue, new Operation.Read(0)))).noneMatch(write ->
        spilling.appliesFromMemory(EtcdCommand.CODEC.encode(new EtcdCommand.Batch(1, index + 1, BOUNDS, List.of(write)))));
  }

  @Test
  void changesSinceTheSpillNeedNoDiskWithoutTheirPreviousValues() {
    put("a", 1, 0);
    var _ = machine.spilling().orElseThrow().freeze(null);
    put("a", 1, 0);

    assertThat(List.of(changesFrom(3, false), changesFrom(4, true))).allMatch(this::isInMemory);
    assertThat(List.of(changesFrom(2, false), changesFrom(3, true))).noneMatch(this::isInMemory);
  }

  @Test
  void aChangeThatTheSweepHasRewrittenDoesNotHideLaterOnesOnDisk() {
    long floor = putDeleteAndCompact(5, 500_000, () -> { });
    put("later", 1, 0);
    var _ = machine.spilling().orElseThrow().freeze(null);
    apply(new EtcdCommand.Expire(100));

    assertThat(((EtcdReply.Changes) ask(changesFrom(floor, true))).changes()).hasSize(4).allMatch(change -> change.previous().isEmpty());
  }

  /** Returns the revision of the deletion. */
  private long putDeleteAndCompact(int level, int valueBytes, Runnable beforeDeletion) {
    machine.useLevel(level);
    Stream.of("a", "b", "c").forEach(key -> put(key, valueBytes, 0));
    beforeDeletion.run();
    long revision = ((Outcome.Executed) write(Transaction.of(new Operation.Delete(KeySpan.ALL)))).revision();
    write(new Write.Compact(revision, 0));
    return revision;
  }

  /** Takes one change at a time, and continues from a snapshot after each. */
  private State sweep() throws IOException {
    while (machine.alarm().filter(alarm -> alarm.timeMillis() == 0).isPresent()) {
      apply(new EtcdCommand.Expire(1));
      ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
      machine.snapshot().writeTo(snapshot);
      machine.restore(new ByteArrayInputStream(snapshot.toByteArray()));
    }
    return (State) ask(new EtcdQuery.GetState());
  }

  @ParameterizedTest
  @CsvSource({"5, 500000, 3", "4, 500000, 1500006", "5, 100, 306"})
  void fromLevel5TheSweepDropsLargeValuesThatWereDeletedAtTheFloor(int level, int valueBytes, long storedBytes)
      throws IOException {
    long floor = putDeleteAndCompact(level, valueBytes, () -> { });

    assertThat(sweep()).returns(floor, State::sweptBelow).returns(storedBytes, state -> state.usage().storedBytes());

    put("d", 1, 0);
    write(new Write.Compact(floor + 1, 0));
    assertThat(sweep().usage()).isEqualTo(new Usage(1, 2, 2));
  }

  @Test
  void theEventsAtTheFloorOutliveTheirPreviousValuesButEarlierReadsDoNot() throws IOException {
    long floor = putDeleteAndCompact(5, 500_000, () -> { });
    sweep();

    EtcdReply.Changes page = (EtcdReply.Changes) ask(new EtcdQuery.ReadChanges(KeySpan.ALL, Position.startOf(floor), floor,
        new EtcdQuery.Wanted(true, true, true, true)));

    assertThat(page.changes()).hasSize(3).allMatch(change -> !change.entry().exists() && change.previous().isEmpty());
    assertThat(ask(EtcdQuery.Scan.of(KeySpan.ALL, new EtcdQuery.AtPosition(Position.startOf(floor)))))
        .isEqualTo(new Outcome.Refused(Reason.COMPACTED));
  }

  /** The key b is put and deleted in one revision, as nested transactions allow. */
  @ParameterizedTest
  @CsvSource({"7, 0", "8, 2"})
  void fromLevel8TheFloorKeepsSmallValuesOutsideItsQuota(int level, int previousValues) throws IOException {
    machine.useLevel(level);
    apply(new EtcdCommand.ChangeMeters(new MeterCommand.TrackRanges(0, List.of(EtcdMachine.meteredRangeOf(NONE)))));
    apply(new EtcdCommand.ChangeMeters(new MeterCommand.CountRecords(Long.MAX_VALUE)));
    put("b", 10, 0);
    byte[] key = "b".getBytes(UTF_8);
    List<Operation> both = List.of(new Operation.Put(key, NONE, 0), new Operation.Delete(KeySpan.only(key)));
    long floor = ((Outcome.Executed) write(new Transaction(List.of(), both, List.of()))).revision();
    write(new Write.Compact(floor, 0));
    sweep();

    assertThat(((EtcdReply.Changes) ask(changesFrom(floor, true))).changes().stream().flatMap(change -> change.previous().stream()))
        .hasSize(previousValues).allMatch(previous -> previous.value().length == 10);
    assertThat(machine.meters().amountIn(Rows.index(KeySpan.ALL))).as("only the put at the floor").isEqualTo(new Amount(1, 0));

    put("d", 1, 0);
    write(new Write.Compact(floor + 1, 0));
    assertThat(sweep().usage()).isEqualTo(new Usage(1, 2, 2));
    assertThat(machine.meters().amountIn(Rows.index(KeySpan.ALL))).isEqualTo(new Amount(2, 1));
  }

  @Test
  void aBackupJustBelowTheFloorKeepsItsValues() throws IOException {
    putDeleteAndCompact(5, 500_000, () -> apply(new EtcdCommand.HoldSweep(1, 60_000)));
    assertThat(sweep().usage().storedBytes()).isEqualTo(1_500_006);

    apply(new EtcdCommand.HoldSweep(1, 0));
    assertThat(sweep().usage().storedBytes()).isEqualTo(3);
  }

  @ParameterizedTest
  @CsvSource({"a b c, true", "c a1 b a, true", "'', true", "b c, false", "a c, false", "a b, false", "a b1 c, false"})
  void aKeyJoinsALeaseOnlyIfAllItsKeysArePermitted(String prefixes, boolean isPermitted) {
    machine.useLevel(5);
    Stream.of(1, 2).forEach(lease -> write(new Write.Grant(lease, 60)));
    Stream.of("a1", "b", "c1").forEach(key -> put(key, 1, 1));
    put("of another lease", 1, 2);
    Write put = new Write.Restricted(Transaction.of(new Operation.Put("b".getBytes(UTF_8), NONE, 1)),
        Stream.of(prefixes.split(" ")).map(prefix -> KeySpan.ofPrefix(prefix.getBytes(UTF_8))).toList());

    if (isPermitted) {
      assertThat(write(put)).isInstanceOf(Outcome.Executed.class);
    } else {
      expectRefusal(Reason.NOT_PERMITTED, put);
    }
  }

  @Test
  void aTransactionBeyondTheBoundsChangesNothing() {
    Stream.of("a", "b", "c", "d").forEach(key -> put(key, 60, 0));
    Operation put = new Operation.Put("x".getBytes(UTF_8), NONE, 0);
    KeySpan firstTwo = new KeySpan(NONE, "c".getBytes(UTF_8));
    List<Operation> copies = Stream.of("a", "b")
        .<Operation>map(key -> new Operation.Put(key.getBytes(UTF_8), NONE, 0, true, false, false)).toList();

    expectRefusal(Reason.TOO_MANY_KEYS,
        new Transaction(List.of(), List.of(put, new Operation.Delete(KeySpan.ALL)), List.of()));
    expectRefusal(Reason.TOO_MANY_KEYS,
        Transaction.when(new Condition(firstTwo, Condition.Subject.VALUE, Condition.Relation.GREATER, 0, NONE), put));
    expectRefusal(Reason.TOO_MANY_KEYS, new Transaction(List.of(), copies, List.of()));
    assertThat(((Outcome.Executed) write(Transaction.of(new Operation.Delete(firstTwo)))).changes()).containsExactly(2);
  }

  @Test
  void leasesAndTheirKeysAreLimited() {
    Stream.of(1, 2).forEach(id -> write(new Write.Grant(id, 5)));
    Stream.of("a", "b", "c").forEach(key -> put(key, 0, 1));

    expectRefusal(Reason.TOO_MANY_LEASES, new Write.Grant(3, 5));
    expectRefusal(Reason.TOO_MANY_KEYS, Transaction.of(new Operation.Put("d".getBytes(UTF_8), NONE, 1)));
    expectRefusal(Reason.NOT_PERMITTED, new Write.Revoke(1, List.of(KeySpan.only("a".getBytes(UTF_8)))));
    assertThat(put("c", 1, 1)).isInstanceOf(Outcome.Executed.class);
  }

  @Test
  void aPutThatKeepsTheValueOfADeletedKeyIsRefused() {
    put("a", 1, 0);
    Operation keep = new Operation.Put("a".getBytes(UTF_8), NONE, 0, true, false, false);

    expectRefusal(Reason.KEY_NOT_FOUND,
        new Transaction(List.of(), List.of(new Operation.Delete(KeySpan.ALL), keep), List.of()));
  }

  @Test
  void aPageCountsKeysButNotTheirVersions() {
    IntStream.range(0, 50).forEach(_ -> put("hot", 1, 0));
    Stream.of("i", "j", "k", "l").forEach(key -> put(key, 1, 0));

    EtcdReply.Scanned page = (EtcdReply.Scanned) ask(EtcdQuery.Scan.of(KeySpan.ALL, new EtcdQuery.AtRevision(25)));

    assertThat(page.entries()).map(entry -> entry.version().number()).containsExactly(24L);
    assertThat(page.next()).map(key -> new String(key, UTF_8)).contains("l");
  }

  @Test
  void anImportRefusesKeysOutOfOrderAndEndsAKeyWhoseLeaseIsMissing() {
    Saved a = new Saved.SavedEntry(new byte[] {'a'}, NONE, 1, 1, 1, 9);
    Saved b = new Saved.SavedEntry(new byte[] {'b'}, NONE, 1, 1, 1, 0);
    apply(new EtcdCommand.BeginImport(1, 1, ""));

    assertThat(apply(new EtcdCommand.LoadPage(1, 0, List.of(b, a)))).isInstanceOf(EtcdReply.ImportRefused.class);
    apply(new EtcdCommand.LoadPage(1, 0, List.of(a, b)));
    assertThat(apply(new EtcdCommand.FinishImport(1, 3, 100))).isInstanceOf(EtcdReply.ImportRefused.class);
    apply(new EtcdCommand.FinishImport(1, 2, 100));

    State later = (State) EtcdReply.CODEC.decodeTrusted(machine.apply(++index, 1, machine.alarm().orElseThrow().command()));
    assertThat(List.of(later.revision(), later.usage().keys(), later.leases())).containsExactly(101L, 1L, 0L);
  }

  @Test
  void theIndexIsOrderedByKeyAndThenFromTheNewestPosition() {
    RandomGenerator random = new SplittableRandom(1);
    byte[] alphabet = {0, 1, (byte) 0xFE, (byte) 0xFF};
    List<Entry> entries = Stream.generate(() -> {
      byte[] key = new byte[1 + random.nextInt(3)];
      IntStream.range(0, key.length).forEach(place -> key[place] = alphabet[random.nextInt(alphabet.length)]);
      return new Entry(key, new Position(1L << random.nextInt(60), random.nextInt(300)), Version.DELETED);
    }).limit(2_000).sorted(Comparator.comparing(Entry::key, Arrays::compareUnsigned)
        .thenComparing(Entry::position, Comparator.reverseOrder())).toList();

    List<byte[]> rows = entries.stream().map(entry -> Rows.index(entry.key(), entry.position())).toList();

    assertThat(rows).isSortedAccordingTo(Arrays::compareUnsigned);
    assertThat(rows).map(Rows::keyInIndex).containsExactlyElementsOf(entries.stream().map(Entry::key).toList());
    assertThat(rows).map(Rows::positionInIndex).isEqualTo(entries.stream().map(Entry::position).toList());
  }
}
