package io.flotilla.cluster.check;

import io.flotilla.cluster.check.CheckVerdict.Outcome;
import io.flotilla.cluster.registry.GroupEntry;
import io.flotilla.codec.Since;
import java.time.Duration;

/**
 * What {@code meta} keeps of a group's checks. A difference stays until a later check finds the replicas equal.
 *
 * @param desiredNumber that of the group's members at the latest check
 * @param timeMillis when the latest check ended, by the wall clock
 */
@Since(5)
public record LastCheck(long generation, long desiredNumber, long timeMillis, CheckVerdict verdict) {
  /** A check that has not found the replicas equal is repeated after this time. */
  static final Duration RETRY = Duration.ofHours(1);

  /** Several nodes can follow one check, and their notes can arrive late. */
  LastCheck with(LastCheck news) {
    if (news.generation != generation) {
      return news.generation > generation ? news : this;
    }
    if (news.verdict.outcome() != Outcome.FAILED) {
      return news.verdict.index() > verdict.index() ? news : this;
    }
    return verdict.outcome() == Outcome.DIFFERENT ? new LastCheck(generation, news.desiredNumber, news.timeMillis, verdict) : news;
  }

  /** A repair changes the members, so its effect shows soon. A clock that was far ahead must not delay all checks. */
  boolean isDue(GroupEntry group, long nowMillis, Duration interval) {
    long ageMillis = Math.abs(nowMillis - timeMillis);
    boolean mayBeCured = ageMillis >= RETRY.toMillis() || (group.settled() && group.desiredNumber() != desiredNumber);
    return ageMillis >= interval.toMillis() || (verdict.outcome() != Outcome.EQUAL && mayBeCured);
  }
}
