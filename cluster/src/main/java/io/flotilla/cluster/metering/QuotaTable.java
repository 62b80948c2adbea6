package io.flotilla.cluster.metering;

import io.flotilla.cluster.quota.QuotaLimits;
import io.flotilla.codec.RecordCodec;
import io.flotilla.codec.Since;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** All quotas, by the text of their scope. The number rises with each change. */
@Since(6)
public record QuotaTable(long number, SortedMap<String, QuotaLimits> byPrefix) {
  public static final RecordCodec<QuotaTable> CODEC = RecordCodec.of(QuotaTable.class);
  static final QuotaTable EMPTY = new QuotaTable(0, new TreeMap<>());

  public QuotaTable {
    byPrefix = Collections.unmodifiableSortedMap(new TreeMap<>(byPrefix));
  }

  public Optional<QuotaLimits> find(String prefix) {
    return Optional.ofNullable(byPrefix.get(prefix));
  }

  /** Without limits, the quota is removed. */
  QuotaTable with(String prefix, Optional<QuotaLimits> limits) {
    SortedMap<String, QuotaLimits> next = new TreeMap<>(byPrefix);
    next.compute(prefix, (_, _) -> limits.orElse(null));
    return new QuotaTable(number + 1, next);
  }
}
