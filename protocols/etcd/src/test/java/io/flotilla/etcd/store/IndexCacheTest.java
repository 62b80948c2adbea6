package io.flotilla.etcd.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.etcd.store.EtcdQuery.AtRevision;
import io.flotilla.etcd.store.EtcdQuery.ReadChanges;
import io.flotilla.etcd.store.EtcdQuery.Scan;
import io.flotilla.etcd.store.EtcdReply.Changes;
import io.flotilla.etcd.store.EtcdReply.Scanned;
import io.flotilla.etcd.store.EtcdReply.State;
import io.flotilla.raft.machine.IndexCache;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A machine that has spilled and has a cache must answer like one that has neither. */
class IndexCacheTest {
  private static final Bounds BOUNDS = new Bounds(40, 100_000, 10);
  private static final byte[] ALPHABET = {0, 1, 'a', (byte) 0xFF};
  private static final long AMPLE = 1 << 20;

  private final EtcdMachine plain = new EtcdMachine(new PageLimits(1_600, 50));
  private final EtcdMachine cached = new EtcdMachine(new PageLimits(1_600, 50));
  private final IndexCache cache = (IndexCache) cached.spilling().orElseThrow();
  private final Random random = new Random(1);
  private long index;

  @ParameterizedTest
  @ValueSource(strings = {"complete", "partial", "shrinking"})
  void noResultDependsOnTheCache(String kind) {
    LongSupplier room = () -> kind.equals("complete") ? AMPLE : kind.equals("partial") ? 3_000 : random.nextInt(12_000);
    List.of(plain, cached).forEach(machine -> machine.useLevel(FloorSweep.LEVEL));
    write(new Write.Grant(-7, 60));
    for (int step = 0; step < 3_000; step++) {
      if (step % 500 == 100) {
        var _ = cached.spilling().orElseThrow().freeze(null);
      }
      changeSomething();
      long roomBytes = room.getAsLong();
      assertThat(cache.shrinkCacheTo(roomBytes)).isBetween(0L, roomBytes);
      if (cache.wantsToGrowCache(roomBytes)) {
        cache.growCache(roomBytes);
      }
      compareScans();
      compareChanges();
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 200, 400, 3_000, AMPLE})
  void theCacheStopsGrowingWithinItsRoom(long roomBytes) {
    IntStream.range(0, 500).forEach(_ -> put(anyKey()));
    var _ = cached.spilling().orElseThrow().freeze(null);

    fill(roomBytes);

    assertThat(cache.shrinkCacheTo(Long.MAX_VALUE)).isLessThanOrEqualTo(roomBytes);
  }

  @Test
  void aCountTakesWholeBlocksAndACreationNeedsNoDisk() {
    IntStream.range(0, 300).forEach(number -> put(new byte[] {(byte) (number / 256), (byte) number}));
    var _ = cached.spilling().orElseThrow().freeze(null);
    byte[] creation = EtcdCommand.CODEC.encode(batchOf(Transaction.of(new Operation.Put(new byte[] {9}, new byte[0], 0))));
    assertThat(cached.spilling().orElseThrow().appliesFromMemory(creation)).isFalse();

    fill(AMPLE);

    Scanned count = (Scanned) ask(cached, Scan.of(KeySpan.ALL, new AtRevision(0)).withLimit(0).countingAll(true));
    assertThat(count.keys()).isGreaterThan(200);
    assertThat(cached.spilling().orElseThrow().appliesFromMemory(creation)).isTrue();
  }

  @Test
  void anImportReplacesWhatWasCached() {
    write(Transaction.of(new Operation.Put(new byte[] {'a'}, new byte[0], 0)));
    write(Transaction.of(new Operation.Delete(KeySpan.ALL)));
    var _ = cached.spilling().orElseThrow().freeze(null);
    fill(AMPLE);

    apply(new EtcdCommand.BeginImport(1, 3, ""));
    apply(new EtcdCommand.LoadPage(1, 0, List.of(new Saved.SavedEntry(new byte[] {'b'}, new byte[1], 50, 90, 2, 0))));
    fill(AMPLE);
    apply(new EtcdCommand.FinishImport(1, 1, 100));

    Scan all = Scan.of(KeySpan.ALL, new AtRevision(0));
    assertThat(scanned(cached, all)).isEqualTo(scanned(plain, all)).hasSize(2);
  }

  @Test
  void onePageFindsTheChangeOfAKeyAmongManyOthers() {
    write(new Write.Grant(-7, 60));
    IntStream.range(0, 500).forEach(_ -> put(new byte[] {'a'}));
    put(new byte[] {'b'});

    Changes page = (Changes) ask(plain, new ReadChanges(KeySpan.only(new byte[] {'b'}), Position.startOf(1), 1_000, EtcdQuery.Wanted.KEYS));

    assertThat(page.changes()).map(change -> change.entry().modRevision()).containsExactly(502L);
  }

  private void fill(long roomBytes) {
    for (int steps = 0; cache.wantsToGrowCache(roomBytes); steps++) {
      assertThat(steps).isLessThan(100);
      cache.growCache(roomBytes);
      cache.shrinkCacheTo(roomBytes);
    }
  }

  private void changeSomething() {
    switch (random.nextInt(40)) {
      case 0 -> write(Transaction.of(new Operation.Delete(anySpan())));
      case 1 -> write(new Write.Compact(anyRevision(), 0));
      case 2, 3, 4 -> apply(new EtcdCommand.Expire(1 + random.nextInt(30)));
      case 5, 6, 7, 8, 9, 10 -> write(Transaction.of(new Operation.Delete(KeySpan.only(anyKey()))));
      case 11, 12 -> write(new Transaction(List.of(Condition.createdAt(anyKey(), 0)),
          List.of(anyPut(anyKey()), Transaction.of(new Operation.Delete(anySpan()))), List.of(anyPut(anyKey()))));
      default -> put(anyKey());
    }
  }

  private void compareScans() {
    Scan scan = Scan.of(anySpan(), new AtRevision(random.nextBoolean() ? 0 : anyRevision())).withLimit(random.nextInt(20)).countingAll(true)
        .withFilter(random.nextInt(5) == 0 ? new EtcdQuery.Filter(anyRevision(), 0, 0, 0) : EtcdQuery.Filter.NONE);
    assertThat(scanned(cached, scan)).isEqualTo(scanned(plain, scan));
  }

  /** The entries of all pages, and then their counts. */
  private static List<String> scanned(EtcdMachine machine, Scan first) {
    List<String> found = new ArrayList<>();
    long keys = 0;
    long matching = 0;
    for (Optional<Scan> scan = Optional.of(first); scan.isPresent() && ask(machine, scan.get()) instanceof Scanned page; ) {
      page.entries().forEach(entry -> found.add(textOf(entry)));
      keys += page.keys();
      matching += page.matching();
      scan = page.next().map(next -> first.continuedIn(first.keys().from(next), page.at()).withLimit(first.limit() - found.size()));
    }
    found.add(keys + " keys, " + matching + " matching");
    return found;
  }

  /** A watcher of all keys reads only the log, and one of a few keys also the index. */
  private void compareChanges() {
    KeySpan keys = anySpan();
    long first = anyRevision();
    long last = first + random.nextInt(60);
    List<String> expected = changes(plain, KeySpan.ALL, first, last).stream().filter(change -> keys.contains(change.entry().key()))
        .map(IndexCacheTest::textOf).toList();
    assertThat(changes(cached, keys, first, last)).map(IndexCacheTest::textOf).isEqualTo(expected);
  }

  private List<Change> changes(EtcdMachine machine, KeySpan keys, long first, long last) {
    List<Change> found = new ArrayList<>();
    Position from = Position.startOf(first);
    while (from.revision() <= Math.min(last, state().revision())
        && ask(machine, new ReadChanges(keys, from, last, new EtcdQuery.Wanted(true, true, true, true))) instanceof Changes page) {
      found.addAll(page.changes());
      from = page.next();
    }
    return found;
  }

  private static String textOf(Change change) {
    return textOf(change.entry()) + " after " + change.previous().map(IndexCacheTest::textOf);
  }

  private static String textOf(Entry entry) {
    return HexFormat.of().formatHex(entry.key()) + entry.position() + entry.version() + Arrays.toString(entry.value());
  }

  private byte[] anyKey() {
    byte[] key = new byte[1 + random.nextInt(5)];
    IntStream.range(0, key.length).forEach(place -> key[place] = ALPHABET[random.nextInt(ALPHABET.length)]);
    return key;
  }

  private KeySpan anySpan() {
    return switch (random.nextInt(4)) {
      case 0 -> KeySpan.only(anyKey());
      case 1 -> KeySpan.ofPrefix(anyKey());
      case 2 -> KeySpan.ALL.from(anyKey());
      default -> new KeySpan(anyKey(), anyKey());
    };
  }

  private long anyRevision() {
    return Math.max(1, state().revision() - random.nextInt(100));
  }

  private Operation anyPut(byte[] key) {
    return new Operation.Put(key, random.nextBoolean() ? anyKey() : new byte[0], random.nextInt(50) == 0 ? -7 : 0);
  }

  private void put(byte[] key) {
    write(Transaction.of(anyPut(key)));
  }

  private void write(Write write) {
    apply(batchOf(write));
  }

  private EtcdCommand batchOf(Write write) {
    return new EtcdCommand.Batch(1, index + 1, BOUNDS, List.of(write));
  }

  private void apply(EtcdCommand command) {
    byte[] bytes = EtcdCommand.CODEC.encode(command);
    assertThat(cached.apply(++index, 0, bytes)).isEqualTo(plain.apply(index, 0, bytes));
  }

  private State state() {
    return (State) ask(plain, new EtcdQuery.GetState());
  }

  private static EtcdReply ask(EtcdMachine machine, EtcdQuery query) {
    return EtcdReply.CODEC.decodeTrusted(machine.query(EtcdQuery.CODEC.encode(query)).orElseThrow());
  }
}
