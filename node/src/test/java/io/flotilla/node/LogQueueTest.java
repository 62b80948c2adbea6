package io.flotilla.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.node.LogQueue.Kind;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LogQueueTest {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private final LogQueue queue = new LogQueue(2L * LogQueue.LINE_OVERHEAD_BYTES);
  private final List<String> written = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Void> returned = new CompletableFuture<>();
  private final Thread writer = Thread.ofPlatform().daemon().start(() -> queue.writeAll(written::add));

  @AfterEach
  void stop() {
    returned.complete(null);
    writer.interrupt();
  }

  @Test
  void aBlockedLogKeepsTheNewestLinesOfEachKindAndReportsTheOthersOnce() throws InterruptedException {
    block();
    add(Kind.AUDIT, "a1", "a2");
    add(Kind.NODE, "n1", "n2", "n3", "n4");
    add(Kind.AUDIT, "a3");
    returned.complete(null);
    queue.flush(PATIENCE);
    add(Kind.NODE, "n5");
    queue.flush(PATIENCE);

    assertThat(written).containsExactly("The log was blocked or too slow: dropped 3 lines, 1 of them from the audit log",
        "a2", "n3", "n4", "a3", "n5");
    assertThat(List.of(queue.dropped(Kind.NODE), queue.dropped(Kind.AUDIT))).containsExactly(2L, 1L);
  }

  @Test
  void aFlushGivesUpOnABlockedLog() throws InterruptedException {
    block();
    add(Kind.NODE, "last");
    queue.flush(Duration.ofMillis(10));

    assertThat(written).isEmpty();
  }

  @Test
  void aFailedWriteDoesNotEndTheLog() throws InterruptedException {
    queue.add(Kind.NODE, 0, () -> {
      throw new IllegalStateException("broken pipe");
    });
    add(Kind.NODE, "next");
    queue.flush(PATIENCE);

    assertThat(written).containsExactly("next");
  }

  private void block() {
    CompletableFuture<Void> blocked = new CompletableFuture<>();
    queue.add(Kind.NODE, 0, () -> {
      blocked.complete(null);
      returned.join();
    });
    blocked.join();
  }

  private void add(Kind kind, String... lines) {
    for (String line : lines) {
      queue.add(kind, 0, () -> written.add(line));
    }
  }
}
