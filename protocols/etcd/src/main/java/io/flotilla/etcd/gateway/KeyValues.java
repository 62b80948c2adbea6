package io.flotilla.etcd.gateway;

import io.flotilla.etcd.store.Entry;
import io.flotilla.etcd.store.Version;
import io.flotilla.etcd.wire.KeyValue;
import io.flotilla.etcd.wire.Protobuf;
import java.util.ArrayList;
import java.util.List;

/** The store's entries as messages. */
final class KeyValues {
  private KeyValues() {}

  static KeyValue of(Entry entry) {
    Version version = entry.version();
    return new KeyValue(entry.key(), version.createRevision(), entry.modRevision(), version.number(), entry.value(),
        version.lease());
  }

  static byte[] encode(int field, List<Entry> entries) {
    List<KeyValue> messages = new ArrayList<>(entries.size());
    for (Entry entry : entries) {
      messages.add(of(entry));
    }
    return Protobuf.encodeField(field, messages);
  }

  /** The size that {@link #encode} will give the entry, even if its value has not been read yet. */
  static long sizeOf(int field, Entry entry, boolean withValue) {
    int valueBytes = withValue ? entry.version().valueBytes() : 0;
    long otherBytes = Protobuf.encode(of(entry.withoutValue())).length;
    return Protobuf.fieldBytes(field, otherBytes + (valueBytes == 0 ? 0 : Protobuf.fieldBytes(KeyValue.VALUE, valueBytes)));
  }
}
