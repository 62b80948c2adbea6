import module java.base;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.CompactOption;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.PutOption;

/**
 * The load of benchmarks/etcd-disk. A value has 10 KB of random bytes that follow from its key. The arguments are the
 * nodes' URLs, separated by commas, and one of these:
 *
 * <pre>
 * fill FIRST END        writes the keys with these numbers
 * list FIRST END        reads these keys in one answer, and checks them
 * count KEYS            checks the number of keys, and a sample of their values
 * update KEYS SECONDS   replaces random keys, compacts as Kubernetes does, and prints the number of updates
 * </pre>
 */
final class EtcdVolume {
  private static final int VALUE_BYTES = 10_000;
  private static final int BATCH_KEYS = 50;
  private static final int FILLERS = 6;
  private static final int UPDATERS = 16;
  private static final int SAMPLES = 2_000;
  private static final Duration COMPACTION_INTERVAL = Duration.ofSeconds(20);
  private static final Duration PAUSE = Duration.ofMillis(200);
  private static final int MAX_ATTEMPTS = 20;

  private final KV kv;

  private EtcdVolume(KV kv) {
    this.kv = kv;
  }

  static void main(String[] args) throws Exception {
    try (Client client = Client.builder().endpoints(args[0].split(",")).maxInboundMessageSize(Integer.MAX_VALUE).build()) {
      EtcdVolume volume = new EtcdVolume(client.getKVClient());
      int number = Integer.parseInt(args[2]);
      switch (args[1]) {
        case "fill" -> volume.fill(number, Integer.parseInt(args[3]));
        case "list" -> volume.list(number, Integer.parseInt(args[3]));
        case "count" -> volume.count(number);
        case "update" -> System.out.println(volume.update(number, Duration.ofSeconds(Long.parseLong(args[3]))));
        default -> throw new IllegalArgumentException(args[1]);
      }
    }
  }

  private void fill(int first, int end) {
    AtomicInteger next = new AtomicInteger(first);
    AtomicInteger unclaimed = new AtomicInteger(Math.ceilDiv(end - first, BATCH_KEYS));
    Outstanding.run(FILLERS, () -> unclaimed.getAndDecrement() > 0, () -> {
      int from = next.getAndAdd(BATCH_KEYS);
      if (from % 100_000 == 0 && from > first) {
        System.err.printf("  %,d keys%n", from);
      }
      Op[] puts = IntStream.range(from, Math.min(end, from + BATCH_KEYS))
          .mapToObj(i -> Op.put(key(i), value(i), PutOption.DEFAULT)).toArray(Op[]::new);
      return repeating(MAX_ATTEMPTS, () -> kv.txn().Then(puts).commit());
    });
  }

  private void list(int first, int end) {
    List<KeyValue> found = kv.get(key(first), GetOption.builder().withRange(key(end)).build()).join().getKvs();
    require(found.size() == end - first, "the list has %d keys".formatted(found.size()));
    IntStream.range(first, end).forEach(number -> check(number, found.get(number - first)));
  }

  private void count(int keys) {
    long count = kv.get(key(0), GetOption.builder().withRange(key(keys)).withCountOnly(true).build()).join().getCount();
    require(count == keys, "the store has %d keys".formatted(count));
    new Random().ints(SAMPLES, 0, keys).forEach(number -> check(number, kv.get(key(number)).join().getKvs().getFirst()));
  }

  /** Each compaction takes the revision that was current at the one before. */
  private long update(int keys, Duration duration) {
    long updates = 0;
    long revision = 0;
    for (long round = 0; round < duration.dividedBy(COMPACTION_INTERVAL); round++) {
      long startNanos = System.nanoTime();
      updates += Outstanding.run(UPDATERS, () -> System.nanoTime() - startNanos < COMPACTION_INTERVAL.toNanos(), () -> {
        int number = ThreadLocalRandom.current().nextInt(keys);
        return repeating(MAX_ATTEMPTS, () -> kv.put(key(number), value(number)));
      });
      if (revision > 0) {
        kv.compact(revision, CompactOption.DEFAULT).join();
      }
      revision = kv.get(key(0)).join().getHeader().getRevision();
    }
    return updates;
  }

  /** A write that is applied twice does no harm here. */
  private static <T> CompletableFuture<T> repeating(int attempts, Supplier<CompletableFuture<T>> write) {
    return attempts == 1 ? write.get() : write.get().exceptionallyComposeAsync(failure -> {
      System.err.println("  repeating a write after: " + failure.getMessage());
      return repeating(attempts - 1, write);
    }, CompletableFuture.delayedExecutor(PAUSE.toNanos(), TimeUnit.NANOSECONDS));
  }

  private static void check(int number, KeyValue found) {
    require(found.getKey().equals(key(number)) && found.getValue().equals(value(number)),
        "key %d is wrong".formatted(number));
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new IllegalStateException(otherwise);
    }
  }

  private static ByteSequence key(int number) {
    return ByteSequence.from("/volume/%09d".formatted(number).getBytes());
  }

  private static ByteSequence value(int number) {
    byte[] value = new byte[VALUE_BYTES];
    new SplittableRandom(number).nextBytes(value);
    return ByteSequence.from(value);
  }
}
