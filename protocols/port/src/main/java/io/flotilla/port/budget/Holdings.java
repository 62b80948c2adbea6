package io.flotilla.port.budget;

import io.flotilla.traffic.Tenant;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts the places of one limit by user, such as a port's connections. While there is room, a user may take all of them. At the
 * limit, a user with less than an equal part gets a place of the largest holder. Thread-safe.
 */
public final class Holdings {
  private static final Logger LOG = LoggerFactory.getLogger(Holdings.class);

  /** The places of one connection or stream. */
  public final class Holding {
    private final BooleanSupplier isIdle;
    private final Runnable onDisplaced;
    private Tenant tenant = Tenant.STRANGERS;
    private long places;

    private Holding(BooleanSupplier isIdle, Runnable onDisplaced) {
      this.isIdle = isIdle;
      this.onDisplaced = onDisplaced;
    }

    /** Replaces what it has held so far. */
    public void set(Tenant holder, long count) {
      synchronized (Holdings.this) {
        remove(this);
        tenant = holder;
        places = count;
        add(this);
      }
    }

    public void release() {
      set(Tenant.STRANGERS, 0);
    }
  }

  private static final class Holder {
    /** The one that has changed most recently is last. */
    final SequencedSet<Holding> holdings = new LinkedHashSet<>();
    long places;
  }

  private final String setting;
  private final Map<Tenant, Holder> holders = new LinkedHashMap<>();
  private long total;

  /** {@code setting} names the limit in the log. */
  public Holdings(String setting) {
    this.setting = setting;
  }

  /**
   * An empty holding. Both functions run on the thread that needs a place, and must not block.
   *
   * @param onDisplaced must free at least one place. The holding is empty by then, so it must set any that remain
   */
  public Holding newHolding(BooleanSupplier isIdle, Runnable onDisplaced) {
    return new Holding(isIdle, onDisplaced);
  }

  /** Whether a user that holds nothing could displace another. If not, the port need not identify a new client. */
  public synchronized boolean hasPartForNewUser() {
    return total > holders.size();
  }

  /** Whether the user would have at most an equal part with so many more places. Strangers are entitled to nothing. */
  public synchronized boolean isBelowFairPart(Tenant tenant, long more) {
    Holder own = holders.get(tenant);
    long wanted = (own == null ? 0 : own.places) + more;
    long fairPart = total / (holders.size() + (own == null ? 1 : 0));
    return !tenant.equals(Tenant.STRANGERS) && total > 0 && wanted <= fairPart && wanted < largest().places;
  }

  /** Displaces a holding for a user that is below its fair part. A busy one goes too, or a flood could keep all places. */
  public boolean maybeDisplaceFor(Tenant tenant, long more) {
    Holding victim;
    String loser;
    synchronized (this) {
      if (!isBelowFairPart(tenant, more)) {
        return false;
      }
      SequencedSet<Holding> newestFirst = largest().holdings.reversed();
      victim = newestFirst.stream().filter(holding -> holding.isIdle.getAsBoolean()).findFirst().orElse(newestFirst.getFirst());
      loser = victim.tenant.label();
      victim.release();
    }
    LOG.warn("The limit {} is reached, so its largest holder '{}' loses places to other users", setting, loser);
    victim.onDisplaced.run();
    return true;
  }

  private Holder largest() {
    return Collections.max(holders.values(), Comparator.comparingLong(holder -> holder.places));
  }

  private void add(Holding holding) {
    if (holding.places > 0) {
      Holder holder = holders.computeIfAbsent(holding.tenant, _ -> new Holder());
      holder.holdings.add(holding);
      holder.places += holding.places;
      total += holding.places;
    }
  }

  private void remove(Holding holding) {
    if (holding.places > 0) {
      Holder holder = holders.get(holding.tenant);
      holder.holdings.remove(holding);
      holder.places -= holding.places;
      total -= holding.places;
      if (holder.places == 0) {
        holders.remove(holding.tenant);
      }
    }
  }
}
