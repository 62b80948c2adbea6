package com.example.scheduler;

import com.typesafe.config.ConfigFactory;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.client.KvClients;
import io.flotilla.kv.coordination.CoordinationClient;
import io.flotilla.kv.coordination.Followed;
import io.flotilla.kv.coordination.HeldLock;
import io.flotilla.kv.coordination.Lease;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;

/** Runs a task once a second. Start it several times: only one process works, and another takes over when that one dies or sleeps. */
public final class Scheduler {
  private static final Duration TTL = Duration.ofSeconds(5);
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  private Scheduler() {}

  /** The arguments are {@code HOST:PORT[,HOST:PORT...] NAME}, with the addresses of any nodes' actor systems. */
  public static void main(String[] arguments) throws InterruptedException {
    if (arguments.length != 2) {
      throw new IllegalArgumentException("usage: Scheduler HOST:PORT[,HOST:PORT...] NAME");
    }
    try (CoordinationClient client = KvClients.connect(List.of(arguments[0].split(",")), ConfigFactory.load());
        Followed config = client.follow("config/").join()) {
      while (true) {
        try (Lease lease = client.lease("{scheduler}", TTL).join()) {
          System.out.println("waiting to lead");
          HeldLock leadership = client.elect("{scheduler}leader", arguments[1].getBytes(StandardCharsets.UTF_8), lease).join();
          while (runTask(client, leadership, config)) {
            Thread.sleep(INTERVAL);
          }
        } catch (CompletionException e) {
          System.out.println(e.getCause().getMessage());
          Thread.sleep(INTERVAL);
        }
      }
    }
  }

  /** The store checks the token. So the write is refused if this process has slept and another one leads now. */
  private static boolean runTask(CoordinationClient client, HeldLock leadership, Followed config) {
    String task = config.get("config/task").map(bytes -> new String(bytes, StandardCharsets.UTF_8)).orElse("nothing");
    KvRequest.Put result = new KvRequest.Put(Key.of("{scheduler}done"), task.getBytes(StandardCharsets.UTF_8), KvRequest.Condition.ALWAYS);
    KvReply reply = client.execute(KvRequest.Batch.when(leadership.check()).then(result)).toCompletableFuture().join();
    boolean isDone = reply instanceof KvReply.BatchApplied;
    System.out.printf("token %d: %s%n", leadership.token(), isDone ? "did " + task : "stepping down after " + reply);
    return isDone;
  }
}
