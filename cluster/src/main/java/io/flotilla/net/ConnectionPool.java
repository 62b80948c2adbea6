package io.flotilla.net;

import io.flotilla.os.OpenFiles;
import io.flotilla.settings.SettingsReader;
import java.util.OptionalInt;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The memory for the connections, watchers and watches of all client ports of a node. Each {@link Allowance} has a minimum, and
 * the rest goes to the allowance that asks first. Create all allowances before a port opens, so that each gets its minimum.
 * Thread-safe.
 */
public final class ConnectionPool {
  /** The minimum of each allowance is this fraction of the pool (1/32). */
  public static final int MINIMUM_FRACTION = 32;

  private static final Logger LOG = LoggerFactory.getLogger(ConnectionPool.class);
  /** The whole pool exceeds most open-file limits, so a cap of {@code auto} is logged only below this. */
  private static final int AMPLE_FILES = 1000;

  /**
   * What a setting asks for.
   *
   * @param explicit empty for {@code auto}
   * @param each the most that one thing holds while its client stalls
   */
  public record Claim(String setting, OptionalInt explicit, Memory each) {
    /** Throws an {@link IllegalArgumentException} unless the setting is {@code auto} or from 1 to {@code max}. */
    public static Claim read(SettingsReader root, String setting, int max, Memory each) {
      return new Claim(setting, root.isAuto(setting) ? OptionalInt.empty() : OptionalInt.of(root.integer(setting, 1, max)), each);
    }
  }

  private final Memory size;
  private Memory free;

  public ConnectionPool(Memory size) {
    this.size = size;
    this.free = size;
  }

  /** What any allowance can take now, beyond its minimum. */
  public synchronized Memory free() {
    return free.atLeast(Memory.NONE);
  }

  /** Takes 1/{@code fraction} of the pool forever, for a limit that cannot vary. Returns the number of things that it is for. */
  public synchronized int setAside(Memory each, int fraction, int least, int most) {
    int count = Math.min(Math.max(size.countOf(each) / fraction, least), most);
    free = free.minus(each.times(count));
    return count;
  }

  /** The explicit limit, or else the number of things that would fill the whole pool. */
  public int wantedBy(Claim claim) {
    return claim.explicit.orElse(size.countOf(claim.each));
  }

  /** For things that need no file. */
  public Allowance newAllowance(Claim claim) {
    return newAllowance(claim, Integer.MAX_VALUE);
  }

  /** For things that each need one of so many open files. */
  public Allowance newAllowance(Claim claim, int maxFiles) {
    boolean isNotable = claim.explicit.isPresent() || maxFiles < AMPLE_FILES;
    if (isNotable && wantedBy(claim) > maxFiles) {
      LOG.atLevel(OpenFiles.severityOfShortage(claim.explicit.isEmpty(), maxFiles))
          .log("The open-file limit (ulimit -n) caps {} at {}", claim.setting, maxFiles);
    }
    int max = Math.min(wantedBy(claim), maxFiles);
    return new Pooled(claim, max);
  }

  private final class Pooled implements Allowance {
    private final Memory each;
    /** An explicit limit applies even if the pool is empty. */
    private final boolean mayOverdraw;
    private final int minimum;
    private final int max;
    /** The things whose memory it has taken from the pool. Never below the minimum. */
    private int paid;

    Pooled(Claim claim, int max) {
      this.each = claim.each;
      this.mayOverdraw = claim.explicit.isPresent();
      this.max = max;
      minimum = setAside(each, MINIMUM_FRACTION, 1, max);
      paid = minimum;
    }

    @Override
    public int holdUpTo(long count) {
      synchronized (ConnectionPool.this) {
        int held = Math.clamp(count, 0, limit());
        int due = Math.max(held, minimum);
        free = free.minus(each.times(due - paid));
        paid = due;
        return held;
      }
    }

    @Override
    public boolean tryHold(long count) {
      synchronized (ConnectionPool.this) {
        return count <= paid || (count <= limit() && holdUpTo(count) == count);
      }
    }

    @Override
    public int limit() {
      synchronized (ConnectionPool.this) {
        return mayOverdraw ? max : paid + Math.min(max - paid, free.countOf(each));
      }
    }
  }
}
