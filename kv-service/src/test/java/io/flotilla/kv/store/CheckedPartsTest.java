package io.flotilla.kv.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.codec.Level;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvCommand;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.KvRequest.Condition;
import io.flotilla.kv.Lifetime;
import io.flotilla.kv.RandomRequests;
import io.flotilla.kv.SessionStamp;
import io.flotilla.kv.WriteCommand;
import io.flotilla.persistence.SnapshotFiles;
import io.flotilla.raft.machine.Spilling;
import io.flotilla.raft.machine.StateView;
import java.io.IOError;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CheckedPartsTest {
  private final Machine one = new Machine();
  private final Machine other = new Machine();

  @Test
  void aViewOnDiskHasTheHashesOfAStoreInMemoryDespiteLaterWritesAndSpills(@TempDir Path folder) throws IOException {
    Stream.of(one, other).forEach(store -> store.machine.useLevel(Level.HIGHEST));
    RandomRequests requests = new RandomRequests(1);
    Spilling records = one.machine.spilling().orElseThrow();
    try (RealDisk disk = new RealDisk(folder)) {
      for (int round = 0; round < 6; round++) {
        writeToBoth(requests);
        SortedMap<String, String> expected = StateView.hashesOf(other.machine);
        try (StateView view = new StateView()) {
          one.machine.offerForCheck(view);
          writeToBoth(requests);
          records.restoreWith(records.freeze(disk.databases).write());
          assertThat(view.hashes(_ -> { })).isEqualTo(expected);
        }
        one.restore(one.snapshot());
      }
    }
  }

  private void writeToBoth(RandomRequests requests) {
    Stream.concat(Stream.of(requests.deleteRange()), Stream.generate(requests::write).limit(50))
        .forEach(write -> assertThat(one.ask(write)).isEqualTo(other.ask(write)));
  }

  @Test
  void aViewFailsIfItsDatabaseClosesInTheMiddle(@TempDir Path folder) throws IOException {
    IntStream.range(0, 5_000).forEach(number -> one.put("key" + number, "x".repeat(30)));
    Spilling records = one.machine.spilling().orElseThrow();
    try (RealDisk disk = new RealDisk(folder); StateView view = new StateView()) {
      SnapshotFiles _ = records.freeze(disk.databases).write();
      one.machine.offerForCheck(view);

      assertThatThrownBy(() -> view.hashes(blockBytes -> {
        if (blockBytes > 10_000) {
          records.close();
        }
      })).isInstanceOf(IOError.class);
    }
  }

  @Test
  void theTextOfARefusalDoesNotCount() {
    refuse(one, "at most 10");
    refuse(other, "no more than ١٠");

    assertThat(one.snapshot()).isNotEqualTo(other.snapshot());
    assertThat(differingParts()).isEmpty();
  }

  private static void refuse(Machine store, String text) {
    WriteCommand write = new WriteCommand(new SessionStamp(new UUID(2, 2), 0), 0, Machine.BOUNDS, Machine.putOf("a", "", Condition.ALWAYS));
    store.applyRaw(KvCommand.CODEC.encode(new KvCommand.Refuse(write, new KvReply.Conflict(text))));
  }

  @Test
  void anotherTtlShowsOnlyInTheLeases() {
    one.apply(new KvRequest.Put(Key.of("a"), new byte[0], Condition.ALWAYS, new Lifetime.Ttl(Duration.ofHours(1))));
    other.apply(new KvRequest.Put(Key.of("a"), new byte[0], Condition.ALWAYS, new Lifetime.Ttl(Duration.ofHours(2))));

    assertThat(differingParts()).containsExactly("leases");
  }

  @Test
  void theBorderBetweenKeyAndValueCounts() {
    one.put("ab", "c");
    other.put("a", "bc");

    assertThat(differingParts()).containsExactly("history", "keys", "sessions");
  }

  private List<String> differingParts() {
    SortedMap<String, String> hashes = StateView.hashesOf(one.machine);
    hashes.entrySet().removeAll(StateView.hashesOf(other.machine).entrySet());
    return List.copyOf(hashes.keySet());
  }
}
