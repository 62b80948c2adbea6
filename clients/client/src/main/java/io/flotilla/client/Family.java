package io.flotilla.client;

import io.flotilla.client.internal.JsonObject;
import io.flotilla.client.internal.JsonText;
import io.flotilla.client.internal.Text;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * A column family of a {@link Table}, with the rules for its versions. If the family exists, a rule that is not given
 * stays as it is. Immutable: each option returns a new family.
 */
public final class Family {
  private static final String NO_AGE = "none";

  private final String name;
  private final OptionalInt versions;
  /** As in the REST API. */
  private final Optional<String> maxAge;

  private Family(String name, OptionalInt versions, Optional<String> maxAge) {
    this.name = name;
    this.versions = versions;
    this.maxAge = maxAge;
  }

  /** A new family keeps the newest version of each column forever. The name has 1 to 64 of {@code a-z0-9_-}. */
  public static Family named(String name) {
    return new Family(Keys.checkedName("family", name), OptionalInt.empty(), Optional.empty());
  }

  /** Each column keeps so many versions, from 1 to 1,000. */
  public Family withVersions(int count) {
    return new Family(name, OptionalInt.of(count), maxAge);
  }

  /** Versions that are older than this are dropped, even the newest one. */
  public Family withMaxAge(Duration age) {
    return new Family(name, versions, Optional.of(Text.of(age)));
  }

  /** Removes the maximum age of an existing family. */
  public Family withoutMaxAge() {
    return new Family(name, versions, Optional.of(NO_AGE));
  }

  /** Names all rules of the family, because nodes of 1.5.0 reset those that a request leaves out. */
  void addTo(JsonText families, Optional<JsonObject> existingFamilies) {
    Optional<JsonObject> existing = existingFamilies.filter(all -> all.has(name)).map(all -> all.object(name));
    long count = versions.isPresent() ? versions.getAsInt() : existing.map(old -> old.number("versions")).orElse(1L);
    JsonText rules = new JsonText().with("versions", count);
    maxAge.or(() -> existing.flatMap(old -> old.optionalString("maxAge"))).ifPresent(age -> rules.with("maxAge", age));
    families.with(name, rules);
  }
}
