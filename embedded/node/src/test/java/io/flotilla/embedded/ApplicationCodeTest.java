package io.flotilla.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.flotilla.persistence.SnapshotContent;
import io.flotilla.raft.machine.CommandCheck;
import io.flotilla.raft.machine.StateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the application's code sees when a node calls it, and what the node reports when that code fails. */
@Tag("slow")
@Tag("clients")
class ApplicationCodeTest {
  private static final int SNAPSHOT_BYTES = 3_000_000;

  @TempDir
  private Path folder;
  private final int port = Nodes.freePort();
  private final AtomicInteger writtenSnapshots = new AtomicInteger();
  private final AtomicInteger restoredBytes = new AtomicInteger();

  private FlotillaNode.Builder builder(String more) {
    return FlotillaNode.builder(Nodes.config(folder, port, "raft.snapshot-after-entries = 2\n" + more))
        .startTimeout(Nodes.LIMIT);
  }

  /** A replica begins its second snapshot only after it has saved the first. */
  private void saveSnapshot(Consumer<String> onCall) throws Exception {
    try (FlotillaNode node = builder("").machine("m", () -> new Observed(onCall)).start()) {
      Nodes.await(() -> {
        node.group("m").withTimeout(Nodes.LIMIT).propose(new byte[500_000]).join();
        return writtenSnapshots.get() >= 2;
      }, true);
    }
  }

  @Test
  void aMachineHasTheApplicationsClassLoaderAndSeesItsWholeSnapshotAsAvailable() throws Exception {
    ClassLoader before = Thread.currentThread().getContextClassLoader();
    ClassLoader application = new ClassLoader(getClass().getClassLoader()) {};
    Set<String> called = ConcurrentHashMap.newKeySet();
    Set<ClassLoader> loaders = ConcurrentHashMap.newKeySet();
    Consumer<String> record = method -> {
      called.add(method);
      loaders.add(Thread.currentThread().getContextClassLoader());
    };
    Thread.currentThread().setContextClassLoader(application);
    try {
      saveSnapshot(record);
      try (FlotillaNode node = builder("").machine("m", () -> new Observed(record)).start()) {
        node.group("m").query(new byte[0]).thenRun(() -> record.accept("reply")).join();
        node.client().put("key", new byte[0]).thenRun(() -> record.accept("reply")).toCompletableFuture().join();
      }
    } finally {
      Thread.currentThread().setContextClassLoader(before);
    }

    assertThat(called).contains("apply", "query", "snapshot", "writeTo", "restore", "refusalOf");
    assertThat(loaders).as("restored %s", restoredBytes).containsExactly(application);
    assertThat(restoredBytes).hasValue(SNAPSHOT_BYTES);
  }

  @Test
  void readinessAndCallsNameTheMethodThatHasStoppedAReplica() throws Exception {
    List<String> methods = List.of("snapshot", "sizeBytes", "alarm", "commandCheck", "apply");
    AtomicBoolean isBroken = new AtomicBoolean();
    FlotillaNode.Builder builder = builder("raft { restart-backoff-min = 10 m, restart-backoff-max = 10 m }");
    for (String method : methods) {
      builder.machine("m" + methods.indexOf(method), () -> new Observed(failIn(method, isBroken)));
    }
    try (FlotillaNode node = builder.start()) {
      isBroken.set(true);
      for (String method : methods) {
        String name = "m" + methods.indexOf(method);
        MachineGroup group = node.group(name).withTimeout(Duration.ofMillis(100));
        Nodes.await(() -> {
          group.propose(new byte[500_000]).exceptionally(_ -> null).join();
          return node.whyNotReady().toString().contains(name + "_1");
        }, true);

        String cause = "%s failed in %s: java.lang.AssertionError: a bug".formatted(name, method);
        assertThat(node.whyNotReady().toString()).contains(cause);
        assertThatThrownBy(group.propose(new byte[0])::join).hasMessageContaining(cause);
        assertThatThrownBy(group.query(new byte[0])::join).hasMessageContaining(cause);
      }
    }
  }

  @Test
  void aStartNamesTheFailureOfARestore() throws Exception {
    saveSnapshot(_ -> { });
    FlotillaNode.Builder builder = builder("").startTimeout(Duration.ofSeconds(2))
        .machine("m", () -> new Observed(failIn("restore", new AtomicBoolean(true))));

    // On a slow machine, a start can time out before the restore has begun.
    Nodes.await(() -> catchThrowable(builder::start).getMessage().contains("m failed in restore: java.lang.AssertionError"), true);
  }

  private static Consumer<String> failIn(String method, AtomicBoolean isBroken) {
    return called -> {
      if (isBroken.get() && called.equals(method)) {
        throw new AssertionError("a bug");
      }
    };
  }

  /** Reports each call by the name of its method. */
  private final class Observed implements StateMachine {
    private final Consumer<String> onCall;

    Observed(Consumer<String> onCall) {
      this.onCall = onCall;
      onCall.accept("its factory");
    }

    private <T> T called(String method, T result) {
      onCall.accept(method);
      return result;
    }

    @Override
    public byte[] apply(long index, long timeMillis, byte[] command) {
      return called("apply", new byte[0]);
    }

    @Override
    public Optional<byte[]> query(byte[] query) {
      return called("query", Optional.of(query));
    }

    @Override
    public SnapshotContent snapshot() {
      return called("snapshot", out -> {
        out.write(called("writeTo", new byte[SNAPSHOT_BYTES]));
        writtenSnapshots.incrementAndGet();
      });
    }

    @Override
    public void restore(InputStream content) throws IOException {
      onCall.accept("restore");
      while (content.available() > 0) {
        restoredBytes.addAndGet(content.readNBytes(1_000).length);
      }
    }

    @Override
    public long sizeBytes() {
      return called("sizeBytes", 0L);
    }

    @Override
    public Optional<Alarm> alarm() {
      return called("alarm", Optional.empty());
    }

    @Override
    public CommandCheck commandCheck() {
      return called("commandCheck", _ -> called("refusalOf", Optional.empty()));
    }
  }
}
