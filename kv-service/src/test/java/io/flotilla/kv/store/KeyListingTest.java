package io.flotilla.kv.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.ScanCursor;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KeyListingTest {
  @ParameterizedTest
  @CsvSource({"'', /, a a/* a0 b/*", "a/, /, a/ a/1 a/b/* a/ü/*", "a/b, '', a/b/1 a/b/2", "'', /b/, a a/ a/1 a/b/* a/ü/1 a0 b/1"})
  void aFolderIsListedOnceWithAnyPageSize(String prefix, String delimiter, String expected) {
    Machine machine = new Machine();
    List.of("a", "a/", "a/1", "a/b/1", "a/b/2", "a/ü/1", "a0", "b/1").forEach(key -> machine.put(key, "xyz"));
    for (int limit = 1; limit < 5; limit++) {
      List<KvReply.Listing> items = new ArrayList<>();
      Optional<String> cursor = Optional.empty();
      do {
        KvReply.Listed page = (KvReply.Listed) machine.query(new KvRequest.ListKeys(
            new KvRequest.Scan(Machine.bytes(prefix), Optional.empty(), Optional.empty(), limit, cursor, KvRequest.Consistency.STALE), delimiter, false));
        items.addAll(page.items());
        cursor = page.cursor();
      } while (cursor.isPresent());

      assertThat(items).map(item -> item instanceof KvReply.ListedKey key && key.length() == 3 && key.value().isEmpty() ? key.key().toString()
          : ((KvReply.Folder) item).prefix() + "*").containsExactly(expected.split(" "));
    }
  }

  @Test
  void aKeyKeepsTheRevisionOfItsCreationUntilItIsDeleted() throws IOException {
    Machine machine = new Machine();
    List.of("kept", "new", "kept").forEach(key -> machine.put(key, ""));
    machine.delete("new");
    machine.put("new", "");
    machine.restore(machine.snapshot());
    assertThat(List.of("kept", "new")).map(machine::createdRevision).containsExactly(1L, 5L);
  }

  /** Access control checks only the prefix. */
  @ParameterizedTest
  @ValueSource(strings = {"a", "c"})
  void aForgedCursorCannotLeaveThePrefix(String outside) {
    KvRequest.Scan scan = new KvRequest.Scan(Machine.bytes("b"), Optional.empty(), Optional.empty(), 1,
        Optional.of(ScanCursor.of(Machine.bytes(outside))), KvRequest.Consistency.STALE);

    assertThat(Stream.<KvRequest.Read>of(scan, new KvRequest.ListKeys(scan, "/", true), new KvRequest.ScanLocks(scan)).map(new Machine()::query))
        .hasOnlyElementsOfType(KvReply.Invalid.class);
  }
}
