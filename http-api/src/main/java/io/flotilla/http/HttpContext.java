package io.flotilla.http;

import io.flotilla.cluster.access.Users;
import io.flotilla.cluster.quota.QuotaGuard;
import io.flotilla.cluster.throttle.Throttle;
import io.flotilla.metrics.LoadMeter;
import io.flotilla.port.budget.FairBudget;
import io.flotilla.settings.SettingsReader;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * What the routes of one server share, above all its limits of memory and of waiting requests.
 *
 * @param load measures the requests of clients for the console's charts
 */
public record HttpContext(HttpSettings settings, FairBudget budget, Bodies bodies, Watchers watchers, LoadMeter load,
    ActorSystem<?> system, ThrottledCalls throttled, QuotaGuard quotas, Users users) {
  /** {@code clock} gives the nanoseconds by which the budget finds stalled clients. */
  public static HttpContext of(ActorSystem<?> system, HttpSettings settings, LoadMeter load, LongSupplier clock, Throttle throttle,
      QuotaGuard quotas, Users users) {
    Duration timeout = SettingsReader.of(system.settings().config()).duration("flotilla.kv.request-timeout");
    FairBudget budget = new FairBudget(settings.maxRequestBytesInFlight(), CallMemory.SMALL_BYTES, clock);
    return new HttpContext(settings, budget, new Bodies(settings, system.executionContext()),
        new Watchers(new Places(settings.connections())), load, system, new ThrottledCalls(throttle, timeout, system.executionContext()),
        quotas, users);
  }

  public LineAnswer lineAnswer(Call call, int lines) {
    return new LineAnswer(system, call.request().memory().ofResponse(), lines);
  }
}
