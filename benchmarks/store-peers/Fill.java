import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;

static final int BATCH_KEYS = 1_000;
static final int CLIENTS = 4;
static final int RESERVED_MIB = 16;
static final int MAX_ATTEMPTS = 60;
/** Neighbouring keys that are written together. With single keys, each write would copy a leaf of the store's tree. */
static final int RUN_KEYS = 20;
/** A prime above the number of runs, so its multiples reach each run once. */
static final long STRIDE = 1_000_000_007;
static final int VALUE_BYTES = 256;

final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
final AtomicLong nextKey = new AtomicLong();
final AtomicLong written = new AtomicLong();
/** Random, because snapshots are compressed. */
final List<String> values = Stream.generate(this::randomValue).limit(BATCH_KEYS).toList();
String url;
long scatteredRuns;

/**
 * Writes the keys of "flotilla bench" until the store is full, and prints their number. A full store refuses even to replace a value. So
 * the program first writes some large values, and deletes them at the end.
 *
 * <p>The arguments are the URL of a node and a number of keys that certainly fit. These are written in a scattered order. Otherwise
 * neighbouring keys would be neighbours in the heap too, which makes the collector's work easier than in a store that has grown for months.
 */
void main(String[] arguments) throws Exception {
  url = arguments[0];
  scatteredRuns = Math.ceilDiv(Long.parseLong(arguments[1]), RUN_KEYS);
  for (int i = 0; i < RESERVED_MIB; i++) {
    send("PUT", "/v1/kv/reserved-" + i, "x".repeat(1 << 20));
  }
  try (ExecutorService threads = Executors.newCachedThreadPool()) {
    for (Future<Void> client : threads.invokeAll(Collections.<Callable<Void>>nCopies(CLIENTS, this::writeUntilFull))) {
      client.get();
    }
  }
  for (int i = 0; i < RESERVED_MIB; i++) {
    send("DELETE", "/v1/kv/reserved-" + i, "");
  }
  IO.println(written);
}

Void writeUntilFull() throws IOException, InterruptedException {
  while (send("POST", "/v1/batch", batch(nextKey.getAndAdd(BATCH_KEYS)))) {
    long keys = written.addAndGet(BATCH_KEYS);
    if (keys % 500_000 == 0) {
      System.err.printf("%,d keys%n", keys);
    }
  }
  return null;
}

String batch(long first) {
  StringJoiner puts = new StringJoiner(",", "{\"ops\":[", "]}");
  for (long i = first; i < first + BATCH_KEYS; i++) {
    long run = i / RUN_KEYS;
    String digits = Long.toString(run < scatteredRuns ? run * STRIDE % scatteredRuns * RUN_KEYS + i % RUN_KEYS : i);
    String key = "bench-" + "0".repeat(9 - digits.length()) + digits;
    puts.add("{\"op\":\"put\",\"key\":\"" + key + "\",\"value\":\"" + values.get((int) (i - first)) + "\"}");
  }
  return puts.toString();
}

String randomValue() {
  byte[] value = new byte[VALUE_BYTES];
  ThreadLocalRandom.current().nextBytes(value);
  return Base64.getEncoder().encodeToString(value);
}

/** Returns false if the store is full. Repeats the request while the cluster is unavailable. */
boolean send(String method, String path, String body) throws IOException, InterruptedException {
  HttpRequest request = HttpRequest.newBuilder(URI.create(url + path)).header("Content-Type", "application/json")
      .method(method, BodyPublishers.ofString(body)).build();
  for (int attempt = 1; ; attempt++) {
    HttpResponse<String> response = http.send(request, BodyHandlers.ofString());
    boolean isFull = response.body().contains("the store has reached its size limit");
    if (isFull || response.statusCode() < 300) {
      return !isFull;
    }
    if (response.statusCode() < 500 || attempt == MAX_ATTEMPTS) {
      throw new IOException("%s %s: %d %s".formatted(method, path, response.statusCode(), response.body()));
    }
    Thread.sleep(500);
  }
}
