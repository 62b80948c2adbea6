package io.flotilla.etcd.gateway;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32C;

/** The events that streams have not sent yet. Equal ones are in memory once, and count only for the first stream that holds them. */
final class SharedEvents {
  /** Encoded events, which are equal if their bytes are. */
  static final class Events {
    final byte[] bytes;
    private final int hash;
    /** A stream is here once for each of its responses with these events. */
    private final List<AnswerShare> holders = new ArrayList<>();

    private Events(byte[] bytes) {
      this.bytes = bytes;
      CRC32C checksum = new CRC32C();
      checksum.update(bytes);
      hash = (int) checksum.getValue();
    }

    List<AnswerShare> holders() {
      return List.copyOf(holders);
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Events events && Arrays.equals(bytes, events.bytes);
    }

    @Override
    public int hashCode() {
      return hash;
    }
  }

  private final Map<Events, Events> all = new HashMap<>();

  /** The caller must use the bytes of the result, and drop its own. */
  Events hold(AnswerShare holder, byte[] bytes) {
    Events events = all.computeIfAbsent(new Events(bytes), first -> first);
    events.holders.add(holder);
    if (events.holders.size() == 1) {
      holder.pay(bytes.length);
    }
    return events;
  }

  void release(AnswerShare holder, Events events) {
    boolean hasPaid = events.holders.getFirst() == holder;
    events.holders.remove(holder);
    if (events.holders.isEmpty()) {
      all.remove(events);
    } else if (hasPaid) {
      events.holders.getFirst().pay(events.bytes.length);
    }
    if (hasPaid) {
      holder.pay(-events.bytes.length);
    }
  }
}
