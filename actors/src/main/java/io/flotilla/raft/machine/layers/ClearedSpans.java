package io.flotilla.raft.machine.layers;

import java.util.ArrayList;
import java.util.List;

/** Spans in key order that neither overlap nor touch. */
record ClearedSpans(List<Span> spans) {
  static final ClearedSpans NONE = new ClearedSpans(List.of());

  ClearedSpans with(Span added) {
    List<Span> next = new ArrayList<>();
    Span united = added;
    for (Span span : spans) {
      if (span.isApartFrom(added)) {
        next.add(span);
      } else {
        united = united.stretchedOver(span);
      }
    }
    next.add(united);
    next.sort(Span.BY_START);
    return new ClearedSpans(List.copyOf(next));
  }

  boolean contains(byte[] key) {
    for (Span span : spans) {
      if (span.contains(key)) {
        return true;
      }
    }
    return false;
  }

  /** The parts of these spans that are not cleared, in their order. */
  List<Span> cutOutOf(List<Span> others) {
    List<Span> left = others;
    for (Span cleared : spans) {
      left = left.stream().flatMap(span -> span.without(cleared).stream()).toList();
    }
    return left;
  }
}
