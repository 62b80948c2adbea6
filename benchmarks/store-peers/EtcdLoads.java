import module java.base;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;

/** Rates of PUT and of linearizable GET with jetcd. Arguments: the URL of Flotilla's leader, and that of etcd's. */
final class EtcdLoads {
  private static final int MANY = 64;
  private static final Duration ROUND = Duration.ofSeconds(3);
  private static final Duration PRIME = Duration.ofSeconds(Long.getLong("prime", 100));
  private static final ByteSequence VALUE = ByteSequence.from(new byte[256]);
  private static final List<ByteSequence> KEYS =
      IntStream.range(0, 1_000).mapToObj(i -> ByteSequence.from(("load-" + i).getBytes())).toList();

  private enum Operation {
    PUT, GET;

    double rate(KV kv, int outstanding, Duration duration) {
      return Outstanding.rate(outstanding, duration, () -> {
        ByteSequence key = KEYS.get(ThreadLocalRandom.current().nextInt(KEYS.size()));
        return this == PUT ? kv.put(key, VALUE) : kv.get(key);
      });
    }
  }

  static void main(String[] args) throws Exception {
    try (Client ourClient = Client.builder().endpoints(args[0]).build(); Client theirClient =
        Client.builder().endpoints(args[1]).build()) {
      KV ours = ourClient.getKVClient();
      KV theirs = theirClient.getKVClient();
      prime(ours, PRIME);
      prime(theirs, ROUND); // Go needs no warm-up, and the client has had its own.
      for (Operation operation : Operation.values()) {
        for (int outstanding : List.of(1, MANY)) {
          Pairs.compare("%s a second, %d outstanding".formatted(operation, outstanding), 1,
              () -> operation.rate(ours, outstanding, ROUND), () -> operation.rate(theirs, outstanding, ROUND));
        }
      }
    }
  }

  /** The JVMs compile only code that has run, so each load gets a share of the time. */
  private static void prime(KV kv, Duration duration) {
    for (int outstanding : List.of(MANY, 1, MANY, 1)) {
      for (Operation operation : Operation.values()) {
        System.err.printf("  priming: %.0f %s a second%n", operation.rate(kv, outstanding, duration.dividedBy(8)),
            operation);
      }
    }
  }
}
