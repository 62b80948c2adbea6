package io.flotilla.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.client.FakeNode.Script;
import io.flotilla.client.NotAppliedException.Reason;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import javax.net.ServerSocketFactory;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Makes fake nodes and clients, and closes them after each test. */
final class FakeCluster implements AfterEachCallback {
  /** The two ways in which a write travels. */
  enum Way {
    LINE(1), SINGLE(20_000);

    private final int valueBytes;

    Way(int valueBytes) {
      this.valueBytes = valueBytes;
    }

    CompletableFuture<Result> put(Flotilla client) {
      return client.async().put("k", new byte[valueBytes]);
    }
  }

  static final Duration SHORT = Duration.ofMillis(200);
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  private final Deque<AutoCloseable> opened = new ArrayDeque<>();

  <T extends AutoCloseable> T closeLater(T resource) {
    opened.push(resource);
    return resource;
  }

  FakeNode node(Script script) {
    return closeLater(new FakeNode(ServerSocketFactory.getDefault(), script));
  }

  /** Several nodes can share the result, because a client starts at a random URL. The last script repeats. */
  static Script inTurn(Script... scripts) {
    AtomicInteger count = new AtomicInteger();
    return request -> scripts[Math.min(count.getAndIncrement(), scripts.length - 1)].answer(request);
  }

  /** The port stays bound, so no other program can take it. */
  String refusingUrl() throws IOException {
    Socket bound = closeLater(new Socket());
    bound.bind(new InetSocketAddress(FakeNode.LOOPBACK, 0));
    return "http://127.0.0.1:" + bound.getLocalPort();
  }

  void refuseAt(InetSocketAddress address) throws IOException {
    closeLater(new Socket()).bind(address);
  }

  /** The kernel accepts the connection, but the handshake of TLS never ends. */
  String stalledUrl() throws IOException {
    ServerSocket listener = closeLater(new ServerSocket());
    listener.bind(new InetSocketAddress(FakeNode.LOOPBACK, 0));
    return "https://127.0.0.1:" + listener.getLocalPort();
  }

  Flotilla client(String... urls) {
    return closeLater(Flotilla.at(urls).token("secret").build());
  }

  Flotilla client(Duration timeout, String... urls) {
    return closeLater(Flotilla.at(urls).token("secret").timeout(timeout).build());
  }

  static <T> T resultOf(CompletableFuture<T> call) {
    return call.copy().orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
  }

  static Throwable failureOf(CompletableFuture<?> call) {
    return resultOf(call.handle((value, failure) -> failure));
  }

  /** Repeats the call until it ends within a second. After that silence, a second copy would rightly change its outcome. */
  static Throwable promptFailureOf(Supplier<CompletableFuture<?>> call) {
    AtomicReference<Throwable> failure = new AtomicReference<>();
    await("a call without a silence", () -> {
      long started = System.nanoTime();
      failure.set(failureOf(call.get()));
      return System.nanoTime() - started < TimeUnit.SECONDS.toNanos(1);
    });
    return failure.get();
  }

  static void assertNotApplied(Throwable failure, Reason reason) {
    assertThat(failure).isInstanceOfSatisfying(NotAppliedException.class,
        refused -> assertThat(refused.reason()).as(refused.getMessage()).isEqualTo(reason));
  }

  static void await(String what, BooleanSupplier condition) {
    long started = System.nanoTime();
    while (!condition.getAsBoolean()) {
      assertThat(Duration.ofNanos(System.nanoTime() - started)).as(what).isLessThan(PATIENCE);
      LockSupport.parkNanos(2_000_000);
    }
  }

  @Override
  public void afterEach(ExtensionContext context) throws Exception {
    while (!opened.isEmpty()) {
      opened.pop().close();
    }
  }
}
