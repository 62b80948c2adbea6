package io.flotilla.kv.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.codec.Level;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvReply.Item;
import io.flotilla.kv.KvReply.Scanned;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.KvRequest.Get;
import io.flotilla.kv.KvRequest.Scan;
import io.flotilla.kv.KvRequest.Write;
import io.flotilla.kv.RandomRequests;
import io.flotilla.persistence.SnapshotFiles;
import io.flotilla.raft.machine.Spilling;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
@Tag("merge")
class AgainstModelTest {
  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = {1, 2, 3, 4, 5, 6})
  void theStoreRepliesLikeTheModel(long seed) throws IOException {
    Machine machine = new Machine();
    RandomRequests requests = new RandomRequests(seed);
    ObviousModel model = new ObviousModel();
    for (int round = 0; round < 4; round++) {
      compare(machine, model, requests, 1_000);
      long sizeBytes = machine.machine.sizeBytes();
      machine.restore(machine.snapshot());
      assertThat(machine.machine.sizeBytes()).isEqualTo(sizeBytes);
    }
  }

  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = {7, 8})
  void soDoesAStoreThatSpillsIntoRocksDb(long seed, @TempDir Path folder) throws IOException {
    Machine machine = new Machine();
    Spilling records = machine.machine.spilling().orElseThrow();
    RandomRequests requests = new RandomRequests(seed);
    ObviousModel model = new ObviousModel();
    try (RealDisk disk = new RealDisk(folder)) {
      for (int round = 0; round < 40; round++) {
        compare(machine, model, requests, 50);
        Spilling.Spill spill = records.freeze(disk.databases);
        if (round % 4 == 0) {
          records.restoreWith(spill.write());
          machine.restore(machine.snapshot());
        } else {
          compare(machine, model, requests, 50);
          SnapshotFiles _ = spill.write();
        }
      }
    }
  }

  private static void compare(Machine machine, ObviousModel model, RandomRequests requests, int writes) {
    machine.machine.useLevel(Level.HIGHEST);
    for (int i = 0; i < writes; i++) {
      if (i % 20 == 0) {
        KvRequest.DeleteRange deletion = requests.deleteRange();
        assertThat(machine.ask(deletion)).isEqualTo(model.delete(deletion));
      }
      Write write = requests.write();
      assertThat(machine.apply(write)).isEqualTo(model.apply(write, Machine.BOUNDS.maxValueBytes()));
      switch (requests.read()) {
        case Get get -> assertThat(KvReply.CODEC.encode(machine.query(get))).isEqualTo(KvReply.CODEC.encode(model.get(get)));
        case Scan scan -> {
          List<Item> items = model.scanAll(scan);
          assertThat(bytesOf(scanAll(machine, scan, page -> page))).isEqualTo(bytesOf(items));
          assertThat(bytesOf(scanAll(machine, scan, KvRequest.ReverseScan::new))).isEqualTo(bytesOf(items.reversed()));
        }
        case KvRequest.Read other -> throw new AssertionError("the model cannot answer " + other);
      }
    }
  }

  private static List<Item> scanAll(Machine machine, Scan scan, Function<Scan, KvRequest.Read> direction) {
    List<Item> items = new ArrayList<>();
    Optional<String> cursor = Optional.empty();
    do {
      Scanned page = (Scanned) machine.query(direction.apply(cursor.map(scan::from).orElse(scan)));
      items.addAll(page.items());
      cursor = page.cursor();
    } while (cursor.isPresent());
    return items;
  }

  /** Compares encoded replies, because records compare their arrays by identity. */
  private static byte[] bytesOf(List<Item> items) {
    return KvReply.CODEC.encode(new Scanned(items, Optional.empty(), 1));
  }
}
