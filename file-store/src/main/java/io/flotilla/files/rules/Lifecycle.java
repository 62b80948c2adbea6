package io.flotilla.files.rules;

import io.flotilla.codec.Since;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * The rules by which versions and uploads end. As at AWS, a number of days ends at the midnight that follows them.
 *
 * @param day 24 hours, unless an operator tries rules out
 * @param namesPerStep limits the work of one alarm
 */
@Since(3)
public record Lifecycle(List<LifecycleRule> rules, Duration day, int namesPerStep) implements BucketSetting {
  public Lifecycle {
    if (day.toMillis() < 1 || namesPerStep < 1) {
      throw new IllegalArgumentException("a day and a step must be positive");
    }
  }

  /** What rules select by. A delete marker and an upload have no size. */
  public record Subject(String key, Optional<Long> sizeBytes, SortedMap<String, String> tags) {
    public static Subject named(String key) {
      return new Subject(key, Optional.empty(), Collections.emptySortedMap());
    }
  }

  /** When a current version ends, and by which rule. */
  @Since(3)
  public record Expiry(long dateMillis, String ruleId) {}

  public Optional<Expiry> expiryOf(Subject object, long modifiedMillis) {
    return rulesFor(object).flatMap(rule -> expiryBy(rule, modifiedMillis).stream())
        .min(Comparator.comparingLong(Expiry::dateMillis));
  }

  private Optional<Expiry> expiryBy(LifecycleRule rule, long modifiedMillis) {
    return rule.expiration().flatMap(expiration -> switch (expiration) {
      case LifecycleRule.AfterDays(int days) -> Optional.of(new Expiry(endOf(days, modifiedMillis), rule.id()));
      case LifecycleRule.AtDate(long dateMillis) -> Optional.of(new Expiry(dateMillis, rule.id()));
      case LifecycleRule.LoneMarkers _ -> Optional.empty();
    });
  }

  /** For a delete marker that is the only version of its key. */
  public boolean endsLoneMarker(String key, long modifiedMillis, long dateMillis) {
    return rulesFor(Subject.named(key)).flatMap(rule -> rule.expiration().stream()).anyMatch(expiration ->
        switch (expiration) {
          case LifecycleRule.AfterDays(int days) -> endOf(days, modifiedMillis) <= dateMillis;
          case LifecycleRule.AtDate _ -> false;
          case LifecycleRule.LoneMarkers(boolean isOn) -> isOn;
        });
  }

  /** How many newer old versions this one needs to end. Empty if it is too young for each rule that selects it. */
  public OptionalInt keptCountFor(Subject oldVersion, long replacedMillis, long dateMillis) {
    return rulesFor(oldVersion).flatMap(rule -> rule.oldVersions().stream())
        .filter(old -> endOf(old.days(), replacedMillis) <= dateMillis)
        .mapToInt(LifecycleRule.OldVersions::keptCount).min();
  }

  /** Whether a rule says how long an upload of this key lasts. */
  public boolean limitsUpload(String key) {
    return rulesFor(Subject.named(key)).anyMatch(rule -> rule.uploadDays().isPresent());
  }

  public boolean endsUpload(String key, long createdMillis, long dateMillis) {
    return rulesFor(Subject.named(key)).flatMap(rule -> rule.uploadDays().stream())
        .anyMatch(days -> endOf(days, createdMillis) <= dateMillis);
  }

  public Lifecycle disabled() {
    return new Lifecycle(rules.stream().map(LifecycleRule::disabled).toList(), day, namesPerStep);
  }

  /** No rule selects a key that has none of these. */
  public List<String> prefixes() {
    return rules.stream().filter(LifecycleRule::isEnabled).map(rule -> rule.selection().prefix()).toList();
  }

  /** The first midnight after this date. */
  public long nextMidnight(long dateMillis) {
    return (Math.floorDiv(dateMillis, day.toMillis()) + 1) * day.toMillis();
  }

  private long endOf(int days, long startMillis) {
    return nextMidnight(startMillis + days * day.toMillis());
  }

  private Stream<LifecycleRule> rulesFor(Subject subject) {
    return rules.stream().filter(rule -> rule.isEnabled() && rule.selection().has(subject));
  }
}
