package io.flotilla.persistence.rocksdb;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.persistence.rocksdb.GroupSyncWriter.Operation;
import io.flotilla.persistence.segment.EventWrite;
import io.flotilla.persistence.segment.SerializedEvent;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rocksdb.WriteBatch;

/** The writer's executor is a queue, and the test runs its tasks. So the batches do not depend on timing. */
class GroupSyncWriterTest {
  private static final byte[] VALUE = new byte[1000];

  @TempDir Path directory;
  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private RocksDatabase database;
  private GroupSyncWriter writer;

  @BeforeEach
  void open() {
    database = RocksDatabase.open(new PersistenceSettings(directory, true, 1 << 20, 0));
    writer = new GroupSyncWriter(database, tasks::add);
  }

  @AfterEach
  void close() {
    database.close();
  }

  @Test
  void operationsThatWaitFormOneBatch() {
    CompletableFuture<Void> first = put("a");
    CompletableFuture<Void> second = put("b");
    CompletableFuture<Void> third = put("c");
    assertThat(tasks).hasSize(1);
    assertThat(first).isNotDone();
    tasks.remove().run();
    assertThat(first).isCompleted();
    assertThat(second).isCompleted();
    assertThat(third).isCompleted();
    assertThat(tasks).isEmpty();
  }

  @Test
  void operationsThatDoNotFitFormTheNextBatch() {
    CompletableFuture<Void> last = null;
    for (int i = 0; i < 8; i++) {
      last = put("key" + i, new byte[1 << 20]);
    }
    tasks.remove().run();
    assertThat(last).isNotDone();
    assertThat(tasks).hasSize(1);
    tasks.remove().run();
    assertThat(last).isCompleted();
  }

  @Test
  void anOperationThatReadsSeesAllEarlierWrites() {
    CompletableFuture<Void> earlier = put("a");
    CompletableFuture<Boolean> found = new CompletableFuture<>();
    CompletableFuture<Void> reader = writer.submit(new Operation() {
      @Override
      public void addTo(WriteBatch batch) {
        found.complete(database.get("a".getBytes(StandardCharsets.UTF_8)).isPresent());
      }

      @Override
      public boolean readsDatabase() {
        return true;
      }
    });
    runAll();
    assertThat(earlier).isCompleted();
    assertThat(reader).isCompleted();
    assertThat(found).isCompletedWithValue(true);
  }

  @Test
  void aFailedOperationWritesNothingAndAffectsNoOther() {
    CompletableFuture<Void> good = put("a");
    CompletableFuture<Void> bad = writer.submit(batch -> {
      batch.put("b".getBytes(StandardCharsets.UTF_8), VALUE);
      throw new IllegalArgumentException("bad");
    });
    CompletableFuture<Void> alsoGood = put("c");
    runAll();
    assertThat(good).isCompleted();
    assertThat(bad).isCompletedExceptionally();
    assertThat(alsoGood).isCompleted();
    assertThat(database.get("b".getBytes(StandardCharsets.UTF_8))).isEmpty();
  }

  @Test
  void afterAFailedWriteAllLaterOnesFail() {
    database.close();
    assertThat(writer.failure()).isNotDone();
    CompletableFuture<Void> first = put("a");
    runAll();
    assertThat(writer.failure()).isCompleted();
    CompletableFuture<Void> second = put("b");
    runAll();
    assertThat(first).isCompletedExceptionally();
    assertThat(second).isCompletedExceptionally();
  }

  @ParameterizedTest
  @CsvSource({"15, 10, 0", "160, 10, 10", "5000, 10, 20", "160, 5000000, 0"})
  void theBatchAfterASlowSyncWaitsUnlessTheLastOneWasFull(long syncMillis, int eventBytes, long delayMillis) {
    AtomicLong clockNanos = new AtomicLong();
    AtomicLong tickNanos = new AtomicLong();
    List<Long> delaysNanos = new ArrayList<>();
    try (JournalFiles files = JournalFiles.open(new PersistenceSettings(directory.resolve("log"), true, 1 << 20, 0), 8 << 20, false)) {
      writer = new GroupSyncWriter(files.database(), () -> clockNanos.addAndGet(tickNanos.get()), nanos -> {
        delaysNanos.add(nanos);
        return tasks::add;
      });
      var _ = writer.append(files.segments(), List.of(new EventWrite("g1", List.of(new SerializedEvent(1, VALUE, new byte[eventBytes])))));
      tickNanos.set(MILLISECONDS.toNanos(syncMillis));
      runAll();
      tickNanos.set(0);
      CompletableFuture<Void> next = put("a");
      runAll();
      assertThat(next).isCompleted();
    }
    assertThat(delaysNanos).containsExactly(0L, MILLISECONDS.toNanos(delayMillis));
  }

  private CompletableFuture<Void> put(String key) {
    return put(key, VALUE);
  }

  private CompletableFuture<Void> put(String key, byte[] value) {
    return writer.submit(batch -> batch.put(key.getBytes(StandardCharsets.UTF_8), value));
  }

  private void runAll() {
    while (!tasks.isEmpty()) {
      tasks.remove().run();
    }
  }
}
