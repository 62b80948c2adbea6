package io.flotilla.node;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** One client of the {@link TrialRun}. It uses a plain socket, so that the JVM spends its time on the code of the nodes. */
final class TrialLoad {
  private static final InetAddress HOST = InetAddress.ofLiteral("127.0.0.1");
  private static final int CLIENTS = 12;
  private static final int KEYS = 1000;
  private static final String VALUE = "x".repeat(256);
  private static final String LENGTH = "Content-Length: ";
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  private final Socket socket;
  private final BufferedReader answers;
  private final UUID session = UUID.randomUUID();

  private TrialLoad(Socket socket, Duration limit) throws IOException {
    this.socket = socket;
    socket.setSoTimeout((int) limit.toMillis());
    answers = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.ISO_8859_1));
  }

  /** Waits until the nodes are ready, and then sends requests to all of them. Returns whether that has worked. */
  static boolean run(List<Integer> ports, Duration startLimit, Duration loadTime) throws InterruptedException {
    long deadlineNanos = System.nanoTime() + startLimit.toNanos();
    while (!ports.stream().allMatch(port -> isReady(port, startLimit))) {
      if (System.nanoTime() - deadlineNanos > 0) {
        return false;
      }
      Thread.sleep(POLL_INTERVAL);
    }
    long endNanos = System.nanoTime() + loadTime.toNanos();
    List<Callable<Long>> clients = IntStream.range(0, CLIENTS)
        .<Callable<Long>>mapToObj(client -> () -> sendUntil(endNanos, ports.get(client % ports.size()), startLimit)).toList();
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      return threads.invokeAll(clients, startLimit.toNanos(), TimeUnit.NANOSECONDS).stream()
          .allMatch(client -> client.state() == Future.State.SUCCESS && client.resultNow() > 0);
    }
  }

  private static boolean isReady(int port, Duration limit) {
    try (Socket socket = new Socket(HOST, port)) {
      TrialLoad client = new TrialLoad(socket, limit);
      return client.send("GET /readyz", "", "") && client.send("GET /v1/cluster", "", "");
    } catch (IOException _) {
      return false;
    }
  }

  /** Returns the number of successful requests. */
  private static long sendUntil(long endNanos, int port, Duration limit) throws IOException {
    try (Socket socket = new Socket(HOST, port)) {
      TrialLoad client = new TrialLoad(socket, limit);
      long successes = 0;
      for (long number = 1; System.nanoTime() - endNanos < 0; number++) {
        successes += client.sendNext(number) ? 1 : 0;
      }
      return successes;
    }
  }

  private boolean sendNext(long number) throws IOException {
    String key = "key-" + number / 8 % KEYS;
    return switch ((int) (number % 8)) {
      case 2, 3 -> send("GET /v1/kv/" + key, "", "");
      case 4 -> send("POST /v1/pipeline", "Content-Type: application/jsonl\r\n",
          "{\"op\":\"put\",\"key\":\"" + key + "\",\"value\":\"" + VALUE + "\",\"session\":\"" + session + "\",\"sequence\":" + number + "}\n");
      default -> send("PUT /v1/kv/" + key, "", VALUE);
    };
  }

  /** Returns whether the status is 200. All these requests get answers with a length. */
  private boolean send(String request, String headers, String body) throws IOException {
    String text = request + " HTTP/1.1\r\nHost: 127.0.0.1\r\n" + headers + LENGTH + body.length() + "\r\n\r\n" + body;
    socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
    boolean isSuccess = nextLine().startsWith("HTTP/1.1 200");
    long bodyBytes = 0;
    for (String header = nextLine(); !header.isEmpty(); header = nextLine()) {
      bodyBytes = header.startsWith(LENGTH) ? Long.parseLong(header.substring(LENGTH.length())) : bodyBytes;
    }
    return answers.skip(bodyBytes) == bodyBytes && isSuccess;
  }

  private String nextLine() throws IOException {
    String line = answers.readLine();
    if (line == null) {
      throw new IOException("the node has closed the connection");
    }
    return line;
  }
}
