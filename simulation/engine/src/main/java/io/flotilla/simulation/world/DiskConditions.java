package io.flotilla.simulation.world;

/**
 * The speed and the free space of a disk.
 *
 * @param write time until a write is acknowledged; the disk performs one at a time
 */
public record DiskConditions(Delay write, Delay read, Space space) {
  public enum Space {
    ENOUGH,
    /** Writes succeed, but the node reports that it has no room for more data. */
    LITTLE,
    /** Every write fails. */
    NONE
  }

  /** An idle solid-state disk, with fsync. */
  public static final DiskConditions FAST = new DiskConditions(Delay.micros(80, 200), Delay.micros(20, 100), Space.ENOUGH);

  /** A disk that stalls. */
  public static final DiskConditions SLOW = new DiskConditions(Delay.millis(5, 120), Delay.millis(1, 20), Space.ENOUGH);

  public DiskConditions with(Space other) {
    return new DiskConditions(write, read, other);
  }
}
