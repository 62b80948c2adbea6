package io.flotilla.raft.machine.layers;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The keys from {@code start} to before {@code end}, ordered by their unsigned bytes. */
public record Span(byte[] start, byte[] end) {
  public static final Comparator<Span> BY_START = Comparator.comparing(Span::start, Arrays::compareUnsigned);

  public static Span only(byte[] key) {
    return new Span(key, Arrays.copyOf(key, key.length + 1));
  }

  public boolean isBefore(Span other) {
    return Arrays.compareUnsigned(end, other.start) <= 0;
  }

  public boolean isEmpty() {
    return Arrays.compareUnsigned(start, end) >= 0;
  }

  public boolean contains(byte[] key) {
    return Arrays.compareUnsigned(key, start) >= 0 && Arrays.compareUnsigned(key, end) < 0;
  }

  /** The part from this key on. */
  public Span from(byte[] key) {
    return new Span(higher(start, key), end);
  }

  /** The part after this key. */
  Span after(byte[] key) {
    return from(only(key).end);
  }

  /** Whether no key of the span is above this one of its keys. */
  boolean endsWith(byte[] key) {
    return end.length == key.length + 1 && end[key.length] == 0 && Arrays.equals(key, 0, key.length, end, 0, key.length);
  }

  /** The part before this key. */
  public Span before(byte[] key) {
    return new Span(start, lower(end, key));
  }

  /** Whether a key could lie between the two. */
  boolean isApartFrom(Span other) {
    return Arrays.compareUnsigned(end, other.start) < 0 || Arrays.compareUnsigned(other.end, start) < 0;
  }

  /** The smallest span that contains both. */
  Span stretchedOver(Span other) {
    return new Span(lower(start, other.start), higher(end, other.end));
  }

  /** The parts before and after the other span, unless they are empty. */
  public List<Span> without(Span other) {
    return Stream.of(before(other.start), from(other.end)).filter(part -> !part.isEmpty()).toList();
  }

  private static byte[] lower(byte[] one, byte[] other) {
    return Arrays.compareUnsigned(one, other) <= 0 ? one : other;
  }

  private static byte[] higher(byte[] one, byte[] other) {
    return Arrays.compareUnsigned(one, other) >= 0 ? one : other;
  }
}
