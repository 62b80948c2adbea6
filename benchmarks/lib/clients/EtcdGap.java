import module java.base;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;

/**
 * Writes with jetcd, kills a server, and prints the longest gap in ms. Arguments: the URLs of the other servers, and
 * the id of the process.
 */
final class EtcdGap {
  private static final Duration BEFORE_KILL = Duration.ofSeconds(2);
  private static final Duration AFTER_KILL = Duration.ofSeconds(3);
  private static final Duration LIMIT = Duration.ofMinutes(1);
  /**
   * etcd drops a write that it has sent to a dead leader, and says so only after 7 s. An impatient client is its best
   * form.
   */
  private static final Duration PATIENCE = Duration.ofMillis(100);
  private static final ByteSequence KEY = ByteSequence.from("gap".getBytes());

  static void main(String[] args) throws Exception {
    try (Client client = Client.builder().endpoints(args[0].split(",")).build()) {
      client.getKVClient().put(KEY, KEY).get();
      longestGapNanos(client.getKVClient(), BEFORE_KILL);
      ProcessHandle.of(Long.parseLong(args[1])).orElseThrow().destroyForcibly();
      System.out.println(TimeUnit.NANOSECONDS.toMillis(longestGapNanos(client.getKVClient(), AFTER_KILL)));
    }
  }

  /** Ends with the first successful write after the duration. */
  private static long longestGapNanos(KV kv, Duration duration) throws Exception {
    long startNanos = System.nanoTime();
    long lastNanos = startNanos;
    long longestNanos = 0;
    while (lastNanos - startNanos < duration.toNanos()) {
      try {
        kv.put(KEY, KEY).get(PATIENCE.toNanos(), TimeUnit.NANOSECONDS);
        longestNanos = Math.max(longestNanos, System.nanoTime() - lastNanos);
        lastNanos = System.nanoTime();
      } catch (TimeoutException | ExecutionException failed) {
        if (System.nanoTime() - lastNanos > LIMIT.toNanos()) {
          throw failed;
        }
      }
    }
    return longestNanos;
  }
}
