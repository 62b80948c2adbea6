package io.flotilla.simulation.coordination;

import io.flotilla.kv.LeaseId;
import io.flotilla.kv.coordination.Lease;
import io.flotilla.simulation.cluster.LeaseWatch;
import io.flotilla.simulation.law.LawBroken;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/** A lease does not end while its holder may count on it. Without faults, an abandoned lease ends at most a second late. */
public final class LeaseTime {
  public static final String NAME = "LeaseTime";
  public static final Duration LATEST = Duration.ofSeconds(1);

  private final World world;
  private final LeaseWatch watch;
  private final Set<LeaseId> abandoned = new HashSet<>();

  public LeaseTime(World world, LeaseWatch watch) {
    this.world = world;
    this.watch = watch;
  }

  public void onHeld(Lease lease) {
    watch.onEnd(lease.id(), () -> world.check(!lease.isValid(), NAME, "%s ends while its holder counts on it", lease.id()));
  }

  /** A lease that is never renewed, and whose request was first sent at this time. */
  public void onAbandoned(LeaseId lease, long sentNanos, Duration ttl) {
    abandoned.add(lease);
    watch.onEnd(lease, () -> {
      abandoned.remove(lease);
      Duration lasted = Duration.ofNanos(world.nowNanos() - sentNanos);
      world.check(lasted.compareTo(ttl) >= 0, NAME, "a lease of %s ends after %s", ttl, lasted);
    });
  }

  public void expectEnds(Duration bound) {
    LawBroken.require(world.kernel().until(abandoned::isEmpty, bound), NAME, "%d abandoned leases do not end within %s", abandoned.size(), bound);
  }
}
