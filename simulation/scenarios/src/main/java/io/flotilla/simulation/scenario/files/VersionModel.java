package io.flotilla.simulation.scenario.files;

import io.flotilla.files.namespace.Content;
import io.flotilla.files.namespace.Refusal;
import io.flotilla.files.rules.BucketSetting;
import io.flotilla.files.rules.BucketSetting.SettingKind;
import io.flotilla.files.rules.RetentionPeriod;
import io.flotilla.files.rules.Traits;
import io.flotilla.files.rules.VersionId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a bucket with versions should contain: a list for each key, the newest version first. It uses no rule of the
 * product.
 */
final class VersionModel {
  /** A delete marker has no body. The times are the earliest ones that the namespace may have stored. */
  record Entry(long sequence, VersionId id, Optional<Content> content, Traits traits, long writtenMillis,
      long replacedMillis) {
    boolean isMarker() {
      return content.isEmpty();
    }

    Entry withTraits(Traits next) {
      return new Entry(sequence, id, content, next, writtenMillis, replacedMillis);
    }

    /** Whether a lock certainly holds at this true time. */
    boolean isLocked(long nowMillis, boolean bypassesGovernance) {
      return traits.legalHold().orElse(false) || isRetained(nowMillis, bypassesGovernance);
    }

    boolean isRetained(long nowMillis, boolean bypassesGovernance) {
      return traits.retention().filter(period -> period.untilMillis() > nowMillis)
          .filter(period -> period.mode() == RetentionPeriod.LockMode.COMPLIANCE || !bypassesGovernance).isPresent();
    }
  }

  final SortedMap<String, List<Entry>> keys = new TreeMap<>(Call.KEY_ORDER);
  private final Map<SettingKind, BucketSetting> settings = new EnumMap<>(SettingKind.class);

  <S> Optional<S> setting(Class<S> type) {
    return settings.values().stream().filter(type::isInstance).map(type::cast).findAny();
  }

  List<Entry> versionsOf(String key) {
    return keys.getOrDefault(key, List.of());
  }

  Optional<Entry> object(String key) {
    return versionsOf(key).stream().findFirst().filter(entry -> !entry.isMarker());
  }

  Optional<Entry> find(String key, Optional<VersionId> id) {
    return versionsOf(key).stream().filter(entry -> id.isEmpty() || entry.id.equals(id.get())).findFirst();
  }

  boolean hasVersioning() {
    return settings.containsKey(SettingKind.VERSIONING);
  }

  boolean hasLock() {
    return settings.containsKey(SettingKind.OBJECT_LOCK);
  }

  private boolean givesIds() {
    return settings.containsValue(new BucketSetting.Versioning(true));
  }

  void configure(BucketSetting setting) {
    refuseIf(setting instanceof BucketSetting.ObjectLock && !givesIds(), Refusal.BUCKET_STATE);
    refuseIf(setting.equals(new BucketSetting.Versioning(false)) && hasLock(), Refusal.BUCKET_STATE);
    settings.put(setting.kind(), setting);
  }

  void unconfigure(SettingKind kind) {
    refuseIf(kind == SettingKind.VERSIONING || kind == SettingKind.OBJECT_LOCK, Refusal.BUCKET_STATE);
    settings.remove(kind);
  }

  /** The bucket is deleted, and created again. */
  void reset() {
    refuseIf(!keys.isEmpty(), Refusal.BUCKET_NOT_EMPTY);
    settings.clear();
  }

  /** {@code startMillis} is where the default retention begins. */
  void put(String key, long sequence, Content content, Traits traits, long wallMillis, long startMillis) {
    refuseIf(traits.needsObjectLock() && !hasLock(), Refusal.NO_OBJECT_LOCK);
    Optional<RetentionPeriod> retention = traits.retention().or(() -> setting(BucketSetting.ObjectLock.class)
        .flatMap(BucketSetting.ObjectLock::byDefault)
        .map(rule -> new RetentionPeriod(rule.mode(), startMillis + Duration.ofDays(rule.days()).toMillis())));
    add(key, sequence, Optional.of(content), traits.withRetention(retention), wallMillis);
  }

  void delete(String key, long sequence, long wallMillis) {
    if (hasVersioning()) {
      add(key, sequence, Optional.empty(), Traits.NONE, wallMillis);
    } else {
      keys.remove(key);
    }
  }

  /** Two deletions of one key in one command give one marker. */
  private void add(String key, long sequence, Optional<Content> content, Traits traits, long wallMillis) {
    VersionId id = givesIds() ? new VersionId(sequence) : VersionId.NULL;
    List<Entry> versions = keys.computeIfAbsent(key, _ -> new ArrayList<>());
    if (!versions.isEmpty()) {
      Entry former = versions.getFirst();
      versions.set(0, new Entry(former.sequence, former.id, former.content, former.traits, former.writtenMillis,
          wallMillis));
    }
    versions.removeIf(entry -> entry.id.equals(id));
    versions.addFirst(new Entry(sequence, id, content, traits, wallMillis, 0));
  }

  void remove(String key, Entry entry) {
    keys.get(key).remove(entry);
    keys.remove(key, List.of());
  }

  void replace(String key, Entry entry, Entry next) {
    keys.get(key).set(keys.get(key).indexOf(entry), next);
  }

  void rename(String source, String target) {
    refuseIf(hasLock(), Refusal.LOCKED);
    if (!source.endsWith("/")) {
      refuseIf(hasVersioning(), Refusal.VERSIONED);
      refuseIf(!keys.containsKey(source), Refusal.NO_SUCH_KEY);
      keys.put(target, keys.remove(source));
      return;
    }
    refuseIf(objectsIn(source).isEmpty(), Refusal.NO_SUCH_KEY);
    refuseIf(target.startsWith(source), Refusal.INVALID_TARGET);
    refuseIf(!keysIn(target).isEmpty(), Refusal.FOLDER_EXISTS);
    keysIn(source).forEach(key -> keys.put(target + key.substring(source.length()), keys.remove(key)));
  }

  void snapshot(String source, String target, long startMillis) {
    refuseIf(!keysIn(target).isEmpty(), Refusal.FOLDER_EXISTS);
    refuseIf(objectsIn(source).isEmpty(), Refusal.NO_SUCH_KEY);
    for (String key : objectsIn(source)) {
      Entry original = object(key).orElseThrow();
      put(target + key.substring(source.length()), original.sequence, original.content.orElseThrow(),
          Traits.NONE.withTags(original.traits.tags()), startMillis, startMillis);
    }
  }

  private List<String> keysIn(String folder) {
    return keys.keySet().stream().filter(key -> key.startsWith(folder)).toList();
  }

  List<String> objectsIn(String folder) {
    return keysIn(folder).stream().filter(key -> object(key).isPresent()).toList();
  }

  static void refuseIf(boolean isRefused, Refusal refusal) {
    if (isRefused) {
      throw refusal.because("says the model");
    }
  }
}
