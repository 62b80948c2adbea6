package io.flotilla.client;

import io.flotilla.client.internal.JsonText;
import io.flotilla.client.internal.Text;
import java.time.Duration;
import java.util.Optional;

/** A column family of a {@link Table}, with the rules for its versions. Immutable: each option returns a new family. */
public final class Family {
  private final String name;
  private final int versions;
  private final Optional<Duration> maxAge;

  private Family(String name, int versions, Optional<Duration> maxAge) {
    this.name = name;
    this.versions = versions;
    this.maxAge = maxAge;
  }

  /** A family that keeps the newest version of each column forever. The name has 1 to 64 of {@code a-z0-9_-}. */
  public static Family named(String name) {
    return new Family(Keys.checkedName("family", name), 1, Optional.empty());
  }

  /** Each column keeps so many versions, from 1 to 1,000. */
  public Family withVersions(int count) {
    return new Family(name, count, maxAge);
  }

  /** Versions that are older than this are dropped, even the newest one. */
  public Family withMaxAge(Duration age) {
    return new Family(name, versions, Optional.of(age));
  }

  void addTo(JsonText families) {
    JsonText rules = new JsonText().with("versions", versions);
    maxAge.ifPresent(age -> rules.with("maxAge", Text.of(age)));
    families.with(name, rules);
  }
}
