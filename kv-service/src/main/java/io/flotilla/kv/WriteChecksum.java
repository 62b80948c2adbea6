package io.flotilla.kv;

import io.flotilla.codec.RecordCodec;
import io.flotilla.kv.row.TableRules;
import java.util.TreeMap;
import java.util.zip.CRC32C;

/**
 * Tells a retry from another write with the same stamp. It covers only what the caller has chosen, because a retry at another node has that
 * node's limits and time. Sessions store it, so the result for a write must never change.
 */
public final class WriteChecksum {
  private static final RecordCodec<KvRequest.Write> WRITE = RecordCodec.of(KvRequest.Write.class);
  private static final TableRules NO_RULES = new TableRules(new TreeMap<>(), 0);
  /** It occurs in no key, and begins no encoded write. */
  private static final int NOT_UTF_8 = 0xFF;

  private WriteChecksum() {}

  public static int of(KvRequest.Write write) {
    CRC32C crc = new CRC32C();
    switch (write) {
      // The most frequent write is not encoded again.
      case KvRequest.Put(var key, var value, KvRequest.Condition.Always _, Lifetime.Permanent _) -> {
        crc.update(NOT_UTF_8);
        crc.update(key.utf8());
        crc.update(NOT_UTF_8);
        crc.update(value);
      }
      case KvRequest.MutateRow(var table, var row, var mutation, _) ->
          crc.update(WRITE.encode(new KvRequest.MutateRow(table, row, mutation, NO_RULES)));
      case KvRequest.Write other -> crc.update(WRITE.encode(other));
    }
    return (int) crc.getValue();
  }
}
