package io.flotilla.net;

/** An amount of heap and of direct memory. */
public record Memory(long heapBytes, long directBytes) {
  public static final Memory NONE = new Memory(0, 0);

  public static Memory ofKibibytes(long heap, long direct) {
    return new Memory(heap << 10, direct << 10);
  }

  public Memory plus(Memory other) {
    return new Memory(heapBytes + other.heapBytes, directBytes + other.directBytes);
  }

  public Memory minus(Memory other) {
    return new Memory(heapBytes - other.heapBytes, directBytes - other.directBytes);
  }

  public Memory times(long count) {
    return new Memory(count * heapBytes, count * directBytes);
  }

  public Memory atLeast(Memory least) {
    return new Memory(Math.max(heapBytes, least.heapBytes), Math.max(directBytes, least.directBytes));
  }

  /** How many things of this size fit. The scarcer kind of memory decides. */
  public int countOf(Memory each) {
    return Math.min(countOf(heapBytes, each.heapBytes), countOf(directBytes, each.directBytes));
  }

  private static int countOf(long bytes, long bytesOfEach) {
    return bytesOfEach == 0 ? Integer.MAX_VALUE : Math.clamp(bytes / bytesOfEach, 0, Integer.MAX_VALUE);
  }
}
