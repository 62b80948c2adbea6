package io.flotilla.client.internal.cache;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class EntriesTest {
  private final Entries<String> entries = new Entries<>(25_000);

  @Test
  void theOldestEntriesMakeRoom() {
    Stream.of("a", "b", "b", "c").forEach(key -> entries.add(key, key, 10_000));
    assertThat(Stream.of("a", "b", "c").map(entries::get)).containsExactly(null, "b", "c");
  }

  @Test
  void aValueAboveTheLimitIsNotKeptAndDisplacesNothing() {
    entries.add("a", "a", 10);
    entries.add("b", "b", 25_000);
    assertThat(Stream.of("a", "b").map(entries::get)).containsExactly("a", null);
  }
}
