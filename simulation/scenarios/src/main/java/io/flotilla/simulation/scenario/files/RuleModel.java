package io.flotilla.simulation.scenario.files;

import io.flotilla.files.namespace.Content;
import io.flotilla.files.rules.Lifecycle;
import io.flotilla.files.rules.LifecycleRule;
import io.flotilla.simulation.scenario.files.VersionModel.Entry;
import java.util.List;
import java.util.Optional;

/** Which versions the lifecycle rules name at a true time. It reads the rules, but uses none of their methods. */
record RuleModel(Optional<Lifecycle> lifecycle, long nowMillis) {
  /** {@code versions} are those of the key, the newest first. */
  boolean names(String key, List<Entry> versions, Entry entry) {
    return lifecycle.stream().flatMap(all -> all.rules().stream())
        .anyMatch(rule -> rule.isEnabled() && selects(rule.selection(), key, entry) && ends(rule, versions, entry));
  }

  private static boolean selects(LifecycleRule.Selection selection, String key, Entry entry) {
    Optional<Long> size = entry.content().map(Content::sizeBytes);
    return key.startsWith(selection.prefix())
        && selection.tags().entrySet().stream()
        .allMatch(tag -> tag.getValue().equals(entry.traits().tags().get(tag.getKey())))
        && selection.aboveBytes().stream().allMatch(bound -> size.isPresent() && size.get() > bound)
        && selection.belowBytes().stream().allMatch(bound -> size.isPresent() && size.get() < bound);
  }

  private boolean ends(LifecycleRule rule, List<Entry> versions, Entry entry) {
    int newer = versions.indexOf(entry);
    if (newer > 0) {
      return rule.oldVersions().filter(old -> newer > old.keptCount() && isOlder(entry.replacedMillis(), old.days()))
          .isPresent();
    }
    return (!entry.isMarker() || versions.size() == 1) && rule.expiration().map(expiration -> switch (expiration) {
      case LifecycleRule.AfterDays(int days) -> isOlder(entry.writtenMillis(), days);
      case LifecycleRule.AtDate(long dateMillis) -> !entry.isMarker() && dateMillis <= nowMillis;
      case LifecycleRule.LoneMarkers(boolean isOn) -> entry.isMarker() && isOn;
    }).orElse(false);
  }

  private boolean isOlder(long sinceMillis, int days) {
    return nowMillis - sinceMillis >= lifecycle.orElseThrow().day().multipliedBy(days).toMillis();
  }
}
