package io.flotilla.simulation.scenario.etcd;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.flotilla.etcd.store.Entry;
import io.flotilla.etcd.store.KeySpan;
import io.flotilla.etcd.store.Version;
import io.flotilla.etcd.wire.KeyValue;

/** One version of a key, with texts, so that two of them can be compared. A deletion has the version 0. */
record Kv(String key, String value, long createRevision, long modRevision, long version, long lease) {
  static Kv of(KeyValue kv) {
    return new Kv(text(kv.key()), text(kv.value()), kv.createRevision(), kv.modRevision(), kv.version(), kv.lease());
  }

  static Kv of(Entry entry) {
    Version version = entry.version();
    return new Kv(text(entry.key()), text(entry.value()), version.createRevision(), entry.modRevision(),
        version.number(), version.lease());
  }

  static String text(byte[] bytes) {
    return new String(bytes, ISO_8859_1);
  }

  static byte[] bytes(String text) {
    return text.getBytes(ISO_8859_1);
  }

  boolean isIn(KeySpan keys) {
    return keys.contains(bytes(key));
  }

  @Override
  public String toString() {
    return "%s=%.12s@%d/%d/%d".formatted(key, value, createRevision, modRevision, version);
  }
}
