package io.flotilla.traffic;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * Counts requests and bytes by name in fixed memory. This is the summary of Misra and Gries, with two weights. The counts
 * are exact up to {@link #CAPACITY} names. Beyond that, each is too low by at most a 33rd of its total. Not thread-safe.
 */
final class HeavyHitters {
  static final int CAPACITY = 128;
  /** An eviction keeps this many names for each weight, so it frees at least half of the table. */
  private static final int KEPT = CAPACITY / 4;

  /** A credit is the part of a count that evictions have not taken. */
  private static final class Counter {
    long requests;
    long bytes;
    long requestCredit;
    long byteCredit;
  }

  private final Map<String, Counter> counters = new HashMap<>();

  void add(String name, long requests, long bytes) {
    Counter counter = counters.get(name);
    if (counter == null) {
      if (counters.size() == CAPACITY) {
        evict();
      }
      counter = new Counter();
      counters.put(name, counter);
    }
    counter.requests += requests;
    counter.requestCredit += requests;
    counter.bytes += bytes;
    counter.byteCredit += bytes;
  }

  List<Usage> rows(ClientPort port, Usage.Dimension dimension) {
    List<Usage> rows = new ArrayList<>();
    counters.forEach((name, counter) -> rows.add(new Usage(port, dimension, name, counter.requests, counter.bytes)));
    return rows;
  }

  /** The names that stay lose credit too. Otherwise a name that arrives late could never displace them. */
  private void evict() {
    long requestToll = largestUnkept(counter -> counter.requestCredit);
    long byteToll = largestUnkept(counter -> counter.byteCredit);
    for (Iterator<Counter> each = counters.values().iterator(); each.hasNext();) {
      Counter counter = each.next();
      counter.requestCredit = Math.max(0, counter.requestCredit - requestToll);
      counter.byteCredit = Math.max(0, counter.byteCredit - byteToll);
      if (counter.requestCredit == 0 && counter.byteCredit == 0) {
        each.remove();
      }
    }
  }

  private long largestUnkept(ToLongFunction<Counter> credit) {
    long[] credits = new long[CAPACITY];
    int count = 0;
    for (Counter counter : counters.values()) {
      credits[count++] = credit.applyAsLong(counter);
    }
    Arrays.sort(credits);
    return credits[CAPACITY - KEPT - 1];
  }
}
