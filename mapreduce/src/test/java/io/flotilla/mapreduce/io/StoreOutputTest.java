package io.flotilla.mapreduce.io;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.mapreduce.api.OutputFormat;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class StoreOutputTest {
  @Test
  void evenACancelledAttemptWaitsForItsWritesInProgress() throws IOException, InterruptedException {
    SlowStore store = new SlowStore();
    StoreOutput<String, String> output = StoreOutput.toKeys(OutputFormat.text(), new KeyLists("out/", "job-1", new RecordStore(store)), 1_000);
    output.write("key", "value");
    Thread attempt = Thread.ofPlatform().unstarted(output::close);
    attempt.start();
    attempt.interrupt();
    while (attempt.isAlive() && attempt.getState() != Thread.State.WAITING) {
      Thread.onSpinWait();
    }
    assertThat(attempt.isAlive()).isTrue();
    store.reply().completeExceptionally(new IllegalStateException("the store is gone"));
    attempt.join();
  }
}
