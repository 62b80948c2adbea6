package io.flotilla.port;

import io.flotilla.net.Allowance;
import io.flotilla.port.budget.Holdings;
import io.flotilla.traffic.Tenant;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Counts the connections whose users are known, and which a mere new connection cannot displace. A port accepts a few more than
 * these, so that probes and other users can still reach it. Thread-safe.
 */
public final class ConnectionPlaces {
  /** The claim of one connection. Once taken, it lasts until the connection closes. One thread uses it. */
  public final class Place {
    private final Link link;
    private final Holdings.Holding holding;
    private Optional<Tenant> holder = Optional.empty();

    private Place(Link link, BooleanSupplier isIdle) {
      this.link = link;
      holding = holdings.newHolding(isIdle, link::closeSoon);
    }

    public boolean isTaken() {
      return holder.isPresent();
    }

    /** Takes a free place, unless it has one. The place counts for the latest user, because a proxy may serve several. */
    public void maybeTakeFree(Tenant tenant) {
      if (isTaken() || tryCount()) {
        assignTo(tenant);
      }
    }

    /** The same, or else the place of a user with more than a fair part. */
    public void maybeTake(Tenant tenant) {
      maybeTakeFree(tenant);
      if (!isTaken() && holdings.maybeDisplaceFor(tenant, 1)) {
        count(1);
        assignTo(tenant);
      }
    }

    private void assignTo(Tenant tenant) {
      if (!isTaken()) {
        link.keepPlace();
        var _ = link.closed().thenRun(() -> {
          holding.release();
          count(-1);
        });
      } else if (holder.get().equals(tenant)) {
        return;
      }
      holder = Optional.of(tenant);
      holding.set(tenant, 1);
      if (!link.channel().isOpen()) { // Its own thread may have released the holding a moment ago.
        holding.release();
      }
    }
  }

  private final Allowance allowance;
  private final Holdings holdings;
  private int taken;

  /** The port's {@code ConnectionLimit} frees the allowance's room when connections close. */
  public ConnectionPlaces(String setting, Allowance allowance) {
    this.allowance = allowance;
    holdings = new Holdings(setting);
  }

  /** {@code isIdle} is called on any thread. */
  public Place newPlace(Link link, BooleanSupplier isIdle) {
    return new Place(link, isIdle);
  }

  public synchronized boolean areTaken() {
    return taken >= allowance.limit();
  }

  /** Whether a new connection may get a place. A stranger may turn out to be a user that has none. */
  public boolean mayHavePlaceFor(Tenant tenant) {
    return !areTaken() || (tenant.equals(Tenant.STRANGERS) ? holdings.hasPartForNewUser() : holdings.isBelowFairPart(tenant, 1));
  }

  private synchronized boolean tryCount() {
    boolean hasRoom = allowance.tryHold(taken + 1L);
    if (hasRoom) {
      taken++;
    }
    return hasRoom;
  }

  private synchronized void count(int change) {
    taken += change;
  }
}
