package io.flotilla.persistence.segment;

import java.util.Arrays;
import java.util.Comparator;
import java.util.stream.IntStream;

/** The stretches of one persistence id, in ascending order. They are in arrays, because there may be many. Not thread-safe. */
final class Stretches {
  /** Frames share a stretch up to this span. A larger one makes the index smaller, but a replay reads more frames of other ids. */
  private static final int MAX_SPAN_BYTES = 32 << 10;
  private static final int MIN_CAPACITY = 2;
  // The numbers of a stretch.
  private static final int START = 0;
  private static final int END = 1;
  private static final int OWN_BYTES = 2;
  private static final int NUMBERS = 3;

  private Segment[] segments = new Segment[MIN_CAPACITY];
  private long[] lastSequenceNrs = new long[MIN_CAPACITY];
  private int[] numbers = new int[MIN_CAPACITY * NUMBERS];
  /** The stretches before this index are removed. */
  private int first;
  private int end;

  int size() {
    return end - first;
  }

  Stretch get(int position) {
    int index = first + position;
    int at = index * NUMBERS;
    return new Stretch(segments[index], numbers[at + START], numbers[at + END], numbers[at + OWN_BYTES], lastSequenceNrs[index]);
  }

  long lastSequenceNr() {
    return lastSequenceNrs[end - 1];
  }

  /** The position of the first stretch that reaches this sequence number, or the size if none does. */
  int positionOf(long sequenceNr) {
    int found = Arrays.binarySearch(lastSequenceNrs, first, end, sequenceNr);
    return (found >= 0 ? found : -found - 1) - first;
  }

  void add(Stretch frame) {
    boolean joinsLast = size() > 0 && segments[end - 1] == frame.segment()
        && frame.end() - numbers[(end - 1) * NUMBERS + START] <= MAX_SPAN_BYTES;
    if (!joinsLast) {
      if (end == segments.length) {
        resize();
      }
      segments[end] = frame.segment();
      numbers[end * NUMBERS + START] = frame.start();
      end++;
    }
    lastSequenceNrs[end - 1] = frame.lastSequenceNr();
    numbers[(end - 1) * NUMBERS + END] = frame.end();
    numbers[(end - 1) * NUMBERS + OWN_BYTES] += frame.ownBytes();
  }

  Stretches sorted() {
    Stretches sorted = new Stretches();
    IntStream.range(0, size()).mapToObj(this::get).sorted(Comparator.comparingLong(Stretch::lastSequenceNr)).forEach(sorted::add);
    return sorted;
  }

  Stretch removeFirst() {
    Stretch removed = get(0);
    first++;
    if (size() < segments.length / 4) {
      resize();
    }
    return removed;
  }

  private void resize() {
    int capacity = size() + Math.max(MIN_CAPACITY, size() / 2);
    segments = Arrays.copyOfRange(segments, first, first + capacity);
    lastSequenceNrs = Arrays.copyOfRange(lastSequenceNrs, first, first + capacity);
    numbers = Arrays.copyOfRange(numbers, first * NUMBERS, (first + capacity) * NUMBERS);
    end -= first;
    first = 0;
  }
}
