package io.flotilla.etcd.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.etcd.wire.KeyValue;
import io.flotilla.etcd.wire.KvMessages.RangeResponse;
import io.flotilla.etcd.wire.Protobuf;
import io.flotilla.etcd.wire.WatchMessages.Event;
import io.flotilla.etcd.wire.WatchMessages.EventType;
import io.flotilla.etcd.wire.WatchMessages.WatchResponse;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares the encoding with that of the general codec. */
class KeyValuesTest {
  private final Random random = new Random(1);

  @Test
  void entriesHaveTheBytesAndTheSizeOfTheirMessages() {
    List<Entry> entries = Stream.generate(this::anyEntry).limit(500).toList();
    List<Entry> keys = entries.stream().map(Entry::withoutValue).toList();
    byte[] expected = Protobuf.encode(new RangeResponse(Optional.empty(), entries.stream().map(KeyValuesTest::messageOf).toList(), false, 0));

    assertThat(KeyValues.encode(RangeResponse.KVS, entries)).isEqualTo(expected);
    assertThat(KeyValues.sizeOf(RangeResponse.KVS, keys, true)).isEqualTo(expected.length);
    assertThat(KeyValues.sizeOf(RangeResponse.KVS, keys, false)).isEqualTo(KeyValues.encode(RangeResponse.KVS, keys).length);
  }

  @Test
  void changesHaveTheBytesOfTheirEvents() {
    List<Change> changes =
        Stream.generate(() -> new Change(anyEntry(), Optional.of(anyEntry()).filter(Entry::exists))).limit(500).toList();
    List<Event> events = changes.stream().map(change -> new Event(change.entry().exists() ? EventType.PUT : EventType.DELETE,
        Optional.of(messageOf(change.entry())), change.previous().map(KeyValuesTest::messageOf))).toList();

    assertThat(KeyValues.encodeEvents(WatchResponse.EVENTS, changes))
        .isEqualTo(Protobuf.encode(WatchResponse.ofEvents(Optional.empty(), 0, events, false)));
  }

  private static KeyValue messageOf(Entry entry) {
    Version version = entry.version();
    return new KeyValue(entry.key(), version.createRevision(), entry.modRevision(), version.number(), entry.value(), version.lease());
  }

  private Entry anyEntry() {
    byte[] value = anyBytes(0);
    return new Entry(anyBytes(1), Position.startOf(anyNumber()), new Version(anyNumber(), anyNumber(), anyNumber(), value.length), value);
  }

  private long anyNumber() {
    return random.nextLong() >> random.nextInt(Long.SIZE);
  }

  private byte[] anyBytes(int least) {
    byte[] bytes = new byte[least + random.nextInt(1 << random.nextInt(16))];
    random.nextBytes(bytes);
    return bytes;
  }
}
