import com.typesafe.config.ConfigFactory;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.SessionStamp;
import io.flotilla.kv.client.KvClients;

static final int VALUE_BYTES = 1_000;
static final int BATCH_KEYS = 100;
static final int FILLERS = 16;
static final int OUTSTANDING = 64;
static final int REWRITERS = 16;
static final int UNCOUNTED_SECONDS = 3;

KvClient client;

/**
 * The load of benchmarks/disk. A value has its own number of rewrites, and random bytes that follow from that and its key.
 * The arguments are the nodes' addresses, separated by commas, and one of these:
 *
 * <pre>
 * fill FIRST END       writes the keys with these numbers
 * rates KEYS SECONDS   prints PUT/s and GET/s, uniform over the keys
 * rewrite KEYS         replaces values until the input ends, and then compares the store with what was acknowledged
 * check KEYS           checks that each key has one of its values
 * </pre>
 */
void main(String[] arguments) throws Exception {
  int number = Integer.parseInt(arguments[2]);
  try (KvClient connected = KvClients.connect(List.of(arguments[0].split(",")), ConfigFactory.load())) {
    client = connected;
    switch (arguments[1]) {
      case "fill" -> fill(number, Integer.parseInt(arguments[3]));
      case "rates" -> printRates(number, Integer.parseInt(arguments[3]));
      case "rewrite" -> rewrite(number);
      case "check" -> check(number, (_, _) -> true);
      default -> throw new IllegalArgumentException(arguments[1]);
    }
  }
}

void fill(int first, int end) throws Exception {
  AtomicInteger next = new AtomicInteger(first);
  inParallel(FILLERS, _ -> {
    for (int from = next.getAndAdd(BATCH_KEYS); from < end; from = next.getAndAdd(BATCH_KEYS)) {
      KvRequest.Batch batch = new KvRequest.Batch(IntStream.range(from, Math.min(end, from + BATCH_KEYS)).mapToObj(key -> put(key, 0)).toList());
      KvReply.BatchApplied _ = (KvReply.BatchApplied) answered(() -> client.execute(batch));
      if (from % 1_000_000 == 0 && from > first) {
        System.err.printf("%,d keys%n", from);
      }
    }
  });
}

void printRates(int keys, int seconds) throws InterruptedException {
  long puts = perSecond(seconds, () -> put(ThreadLocalRandom.current().nextInt(keys), 0));
  long gets = perSecond(seconds, () -> new KvRequest.Get(key(ThreadLocalRandom.current().nextInt(keys)), KvRequest.Consistency.LINEARIZABLE));
  IO.println(puts + " " + gets);
}

long perSecond(int seconds, Supplier<KvRequest> requests) throws InterruptedException {
  long beginNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(UNCOUNTED_SECONDS);
  long endNanos = beginNanos + TimeUnit.SECONDS.toNanos(seconds);
  Semaphore free = new Semaphore(OUTSTANDING);
  LongAdder succeeded = new LongAdder();
  while (System.nanoTime() < endNanos) {
    free.acquire();
    client.execute(requests.get()).thenAccept(reply -> {
      if (System.nanoTime() > beginNanos && (reply instanceof KvReply.Written || reply instanceof KvReply.Found)) {
        succeeded.increment();
      }
      free.release();
    });
  }
  free.acquire(OUTSTANDING);
  return succeeded.sum() / seconds;
}

/** Each writer has keys of its own, and repeats a write with its stamp until it is acknowledged. So the final state is known. */
void rewrite(int keys) throws Exception {
  int[] rewrites = new int[keys];
  Thread input = Thread.ofPlatform().start(IO::readln);
  inParallel(REWRITERS, writer -> {
    UUID session = UUID.randomUUID();
    for (long sequence = 0; input.isAlive(); sequence++) {
      int key = ThreadLocalRandom.current().nextInt(keys / REWRITERS) * REWRITERS + writer;
      KvRequest.Put put = put(key, ++rewrites[key]);
      SessionStamp stamp = new SessionStamp(session, sequence);
      KvReply.Written _ = (KvReply.Written) answered(() -> client.execute(put, stamp));
    }
  });
  check(keys, (key, found) -> found == rewrites[key]);
  IO.println(IntStream.of(rewrites).asLongStream().sum());
}

void check(int keys, BiPredicate<Integer, Integer> isRightRewrite) {
  int next = 0;
  Optional<String> cursor = Optional.empty();
  do {
    KvRequest.Scan scan = new KvRequest.Scan("disk-".getBytes(StandardCharsets.UTF_8), Optional.empty(), Optional.empty(), 1_000, cursor,
        KvRequest.Consistency.LINEARIZABLE);
    KvReply.Scanned page = (KvReply.Scanned) answered(() -> client.execute(scan));
    for (KvReply.Item item : page.items()) {
      int rewrite = ByteBuffer.wrap(item.value()).getInt();
      if (!item.key().equals(key(next)) || !Arrays.equals(item.value(), value(next, rewrite)) || !isRightRewrite.test(next, rewrite)) {
        throw new IllegalStateException("%s is wrong or missing: found %s, rewritten %d times".formatted(key(next), item.key(), rewrite));
      }
      next++;
    }
    cursor = page.cursor();
  } while (cursor.isPresent());
  if (next != keys) {
    throw new IllegalStateException("the store has %d of %d keys".formatted(next, keys));
  }
}

KvReply answered(Supplier<CompletionStage<KvReply>> request) {
  while (true) {
    KvReply reply = request.get().toCompletableFuture().join();
    if (!(reply instanceof KvReply.Unavailable || reply instanceof KvReply.OutcomeUnknown)) {
      return reply;
    }
    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
  }
}

void inParallel(int count, IntConsumer work) throws InterruptedException, ExecutionException {
  try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
    for (Future<?> done : IntStream.range(0, count).mapToObj(i -> threads.submit(() -> work.accept(i))).toList()) {
      done.get();
    }
  }
}

KvRequest.Put put(int key, int rewrite) {
  return new KvRequest.Put(key(key), value(key, rewrite), KvRequest.Condition.ALWAYS);
}

Key key(int number) {
  return Key.of("disk-" + Long.toString(10_000_000_000L + number).substring(1));
}

byte[] value(int key, int rewrite) {
  byte[] value = new byte[VALUE_BYTES];
  new SplittableRandom((long) key << Integer.SIZE | rewrite).nextBytes(value);
  return ByteBuffer.wrap(value).putInt(rewrite).array();
}
