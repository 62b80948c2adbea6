package io.flotilla.kv;

import java.util.UUID;

/**
 * The priority of a request that competes with transactions for keys. If a group refuses the request, it reserves the keys for this claim.
 *
 * @param owner the same in all attempts of the request. Among claims of the same age, the lowest owner goes first
 * @param ageMillis the time from the first attempt to this one, which may be rounded down. It is the same in all groups. Otherwise two requests could wait for each other
 * @param reruns whether the keys also stay reserved after a failed check, because the client will read them again
 */
public record Claim(UUID owner, long ageMillis, boolean reruns) {
  public boolean isOlderThan(Claim other) {
    return !owner.equals(other.owner) && (ageMillis == other.ageMillis ? owner.compareTo(other.owner) < 0 : ageMillis > other.ageMillis);
  }

  public Claim olderBy(long millis) {
    return new Claim(owner, ageMillis + millis, reruns);
  }
}
