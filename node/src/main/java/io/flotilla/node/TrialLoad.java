package io.flotilla.node;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** The load of the {@link TrialRun}. */
final class TrialLoad {
  /** Where one client connects, and which protocol it speaks. */
  record Target(int port, TrialClient.Opener protocol) {}

  private static final InetAddress HOST = InetAddress.ofLiteral("127.0.0.1");
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  private TrialLoad() {}

  /** Waits until all targets serve, and then sends requests to all of them at once. Returns whether that has worked. */
  static boolean run(List<Target> targets, Duration startLimit, Duration loadTime) throws InterruptedException {
    long deadlineNanos = System.nanoTime() + startLimit.toNanos();
    for (Target target : targets) {
      while (!serves(target, startLimit)) {
        if (System.nanoTime() - deadlineNanos > 0) {
          return false;
        }
        Thread.sleep(POLL_INTERVAL);
      }
    }
    long endNanos = System.nanoTime() + loadTime.toNanos();
    List<Callable<Long>> clients = targets.stream().<Callable<Long>>map(target -> () -> sendUntil(endNanos, target, startLimit)).toList();
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      return threads.invokeAll(clients, startLimit.toNanos(), TimeUnit.NANOSECONDS).stream()
          .allMatch(client -> client.state() == Future.State.SUCCESS && client.resultNow() > 0);
    }
  }

  private static boolean serves(Target target, Duration limit) {
    try {
      return sendUntil(System.nanoTime(), target, limit) > 0;
    } catch (IOException _) {
      return false;
    }
  }

  /** Sends at least one request, and returns the number of successful ones. */
  private static long sendUntil(long endNanos, Target target, Duration limit) throws IOException {
    try (Socket socket = new Socket(HOST, target.port())) {
      socket.setSoTimeout((int) limit.toMillis());
      socket.setTcpNoDelay(true);
      TrialClient client = target.protocol().open(socket);
      long successes = 0;
      for (long number = 0; number == 0 || System.nanoTime() - endNanos < 0; number++) {
        successes += client.request(number) ? 1 : 0;
      }
      return successes;
    }
  }
}
