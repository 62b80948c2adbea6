package io.flotilla.scenarios.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.client.Batch;
import io.flotilla.client.Entry;
import io.flotilla.client.Flotilla;
import io.flotilla.client.Operation;
import io.flotilla.client.Transaction;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The thin client's transactions that begin as readers, and meet writers. {@code k/a} and {@code k/z} are in different groups. */
@Tag("slow")
@Tag("clients")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ThinRerunsTest {
  private TwoGroups cluster;
  private Flotilla store;

  @BeforeAll
  void start(@TempDir Path folder) throws IOException {
    cluster = TwoGroups.start(folder);
    cluster.divide();
    store = cluster.connect();
  }

  @BeforeEach
  void reset() {
    store.execute(Batch.of(Operation.put("k/a", "0"), Operation.put("k/z", "0"), Operation.delete("k/b"), Operation.delete("k/y")));
  }

  @AfterAll
  void stop() {
    store.close();
    cluster.close();
  }

  @Test
  void aReaderEndsInItsSecondRunAlthoughItsKeysChangeDuringEachRun() {
    assertThat(resultsOfRuns((tx, _) -> {
      String first = text(tx, "k/a");
      transfer();
      return first + " " + text(tx, "k/z") + " " + text(tx, "k/b");
    })).containsExactly("0 1 absent", "-1 1 absent");
  }

  @Test
  void aSecondRunThatReadsAnotherKeyIsChecked() {
    assertThat(resultsOfRuns((tx, run) -> {
      String first = text(tx, "k/a") + " " + text(tx, "k/b");
      transfer();
      return run == 1 ? first : first + " " + text(tx, "k/z");
    })).containsExactly("0 absent", "-1 absent 2", "-2 absent 2");
  }

  @Test
  void aSecondRunThatScansIsChecked() {
    assertThat(resultsOfRuns((tx, run) -> {
      String first = text(tx, "k/a") + " " + text(tx, "k/b");
      if (run <= 2) {
        transfer();
      }
      return run == 1 ? first : first + " " + Texts.text(tx.scan("k/z").get("k/z"));
    })).containsExactly("0 absent", "-1 absent 2", "-2 absent 2");
  }

  @Test
  void aSecondRunThatWritesIsChecked() {
    assertThat(resultsOfRuns((tx, run) -> readThenWrite(tx, run, 2))).containsExactly("0 0", "-1 1", "-2 2");
    assertThat(store.get("k/y").map(Entry::text)).contains("-2 2");
  }

  @Test
  void aSecondRunThatWritesCommitsIfNothingHasChanged() {
    assertThat(resultsOfRuns((tx, run) -> readThenWrite(tx, run, 1))).containsExactly("0 0", "-1 1");
    assertThat(store.get("k/y").map(Entry::text)).contains("-1 1");
  }

  @Test
  void valuesThatHaveGrownTooLargeForOneBatchAreReadSeparately() {
    List<String> growing = List.of("k/b", "k/y");
    assertThat(resultsOfRuns((tx, run) -> {
      tx.getAll(growing);
      if (run == 1) {
        growing.forEach(key -> store.put(key, new byte[700_000]));
      }
      String first = text(tx, "k/a");
      if (run <= 2) {
        transfer();
      }
      return first + " " + text(tx, "k/z");
    })).containsExactly("0 1", "-1 2", "-2 2");
  }

  private String readThenWrite(Transaction tx, int run, int disturbedRuns) {
    String both = text(tx, "k/a") + " " + text(tx, "k/z");
    if (run <= disturbedRuns) {
      transfer();
    }
    if (run > 1) {
      tx.put("k/y", both);
    }
    return both;
  }

  /** The function also gets the number of its run, from 1. */
  private List<String> resultsOfRuns(BiFunction<Transaction, Integer, String> function) {
    List<String> results = new ArrayList<>();
    store.transact(tx -> results.add(function.apply(tx, results.size() + 1)));
    return results;
  }

  private void transfer() {
    store.execute(Batch.of(Operation.add("k/a", -1), Operation.add("k/z", 1)));
  }

  private static String text(Transaction tx, String key) {
    return tx.getText(key).orElse("absent");
  }
}
