import module java.base;

import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;

/** Rates and latencies of {@code setData} and {@code getData}. Arguments: the servers of Flotilla, and those of ZooKeeper. */
final class ZooKeeperLoads {
  private static final int SESSIONS = 16;
  private static final int OUTSTANDING = 64;
  private static final int ZNODES = 1_000;
  private static final int SERVERS = 3;
  private static final Duration ROUND = Duration.ofSeconds(4);
  private static final Duration PRIME = Duration.ofSeconds(100);

  private interface Call {
    void start(ZooKeeper session, String path, IntConsumer onCode);
  }

  private static final Call WRITE = (session, path, onCode) ->
      session.setData(path, ZooKeeperSessions.VALUE, ZooKeeperSessions.ANY_VERSION, (code, _, _, _) -> onCode.accept(code), null);
  private static final Call READ = (session, path, onCode) ->
      session.getData(path, false, (code, _, _, _, _) -> onCode.accept(code), null);
  /** A session keeps its requests in order, so the read need not wait for the answer to the sync. */
  private static final Call SYNC_AND_READ = (session, path, onCode) -> {
    session.sync(path, (_, _, _) -> {}, null);
    READ.start(session, path, onCode);
  };

  static void main(String[] args) throws Exception {
    List<ZooKeeper> ours = prepare(args[0], READ);
    List<ZooKeeper> theirs = prepare(args[1], SYNC_AND_READ);
    Pairs.compare("`setData` a second, 64 outstanding over 16 sessions", 1, () -> rate(ours, WRITE, ROUND), () -> rate(theirs, WRITE, ROUND));
    Pairs.compare("`getData` a second, beside `sync` and `getData`", 1,
        () -> rate(ours, READ, ROUND), () -> rate(theirs, SYNC_AND_READ, ROUND));
    Pairs.compare("`getData` a second, beside local reads", 1, () -> rate(ours, READ, ROUND), () -> rate(theirs, READ, ROUND));
    Pairs.compare("µs for a single write", 1, () -> latency(ours, WRITE), () -> latency(theirs, WRITE));
    Pairs.compare("µs for a single read, beside `sync` and `getData`", 1, () -> latency(ours, READ), () -> latency(theirs, SYNC_AND_READ));
    Pairs.compare("µs for a single read, beside a local read", 1, () -> latency(ours, READ), () -> latency(theirs, READ));
    ZooKeeperSessions.closeAll(ours);
    ZooKeeperSessions.closeAll(theirs);
  }

  /** The JVMs compile only code that has run, so writes and reads each get a share of the time. */
  private static List<ZooKeeper> prepare(String servers, Call read) throws Exception {
    System.err.printf("  priming %s for %d s%n", servers, PRIME.toSeconds());
    List<ZooKeeper> sessions = ZooKeeperSessions.spread(servers, SESSIONS);
    for (int i = 0; i < ZNODES; i++) {
      ZooKeeperSessions.ensure(sessions.getFirst(), "/load-" + i);
    }
    for (Call call : List.of(WRITE, read, WRITE, WRITE)) {
      rate(sessions, call, PRIME.dividedBy(4));
    }
    return sessions;
  }

  /** Each answer starts the next call. */
  private static double rate(List<ZooKeeper> sessions, Call call, Duration duration) throws Exception {
    long startNanos = System.nanoTime();
    List<CompletableFuture<Long>> loops = new ArrayList<>();
    for (int i = 0; i < OUTSTANDING; i++) {
      loops.add(new CompletableFuture<>());
      loop(sessions.get(i % sessions.size()), call, startNanos + duration.toNanos(), 0, loops.getLast());
    }
    long calls = loops.stream().mapToLong(CompletableFuture::join).sum();
    return calls * 1e9 / (System.nanoTime() - startNanos);
  }

  private static void loop(ZooKeeper session, Call call, long endNanos, long calls, CompletableFuture<Long> result) {
    if (System.nanoTime() - endNanos >= 0) {
      result.complete(calls);
      return;
    }
    call.start(session, "/load-" + ThreadLocalRandom.current().nextInt(ZNODES), code -> {
      if (code == 0) {
        loop(session, call, endNanos, calls + 1, result);
      } else {
        result.completeExceptionally(KeeperException.create(KeeperException.Code.get(code)));
      }
    });
  }

  /** The mean of the medians at the three servers, because the leader's own clients are served sooner. */
  private static double latency(List<ZooKeeper> sessions, Call call) {
    double sumMicros = 0;
    for (ZooKeeper session : sessions.subList(0, SERVERS)) {
      List<Double> micros = new ArrayList<>();
      long endNanos = System.nanoTime() + ROUND.toNanos() / (2 * SERVERS);
      for (long startNanos = System.nanoTime(); startNanos - endNanos < 0; startNanos = System.nanoTime()) {
        CompletableFuture<Integer> code = new CompletableFuture<>();
        call.start(session, "/load-0", code::complete);
        if (code.join() != 0) {
          throw new IllegalStateException("a call failed with " + KeeperException.Code.get(code.join()));
        }
        micros.add((System.nanoTime() - startNanos) / 1e3);
      }
      sumMicros += Pairs.median(micros.stream());
    }
    return sumMicros / SERVERS;
  }
}
