package io.flotilla.files.namespace;

import io.flotilla.codec.Since;
import io.flotilla.files.namespace.History.KeptVersion;
import io.flotilla.files.rules.Lifecycle;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Carries out lifecycle rules. A bucket gets a pass when its rules are set, and then after each midnight. One alarm must
 * not stall the group, so it takes one step of one pass. Each decision reads the state of that moment.
 */
final class Expirations {
  private static final int PASS_BYTES = 1_200;
  /** A pass waits this long for a snapshot, or for the calendar. */
  private static final long RETRY_MILLIS = 1_000;

  /**
   * A pass walks the versions, and then the uploads.
   *
   * @param holdMillis how long readers keep what the pass deletes. An alarm has no such time of its own
   * @param from the lowest position that the pass has not seen
   * @param nextPassMillis the group's time; empty until the pass has begun
   */
  @Since(3)
  record Pass(String bucket, long holdMillis, long dueMillis, boolean isAtUploads, byte[] from,
      Optional<Long> nextPassMillis) {
    static Pass of(String bucket, long holdMillis, long dueMillis) {
      return new Pass(bucket, holdMillis, dueMillis, false, KeyBytes.NONE, Optional.empty());
    }

    Pass dueAt(long timeMillis) {
      return new Pass(bucket, holdMillis, timeMillis, isAtUploads, from, nextPassMillis);
    }
  }

  /** What one look at a version or an upload has cost, and the position after it. */
  private record Visit(byte[] next, int work) {}

  final Rows<Pass> passes = new Rows<>(_ -> PASS_BYTES, pass -> Math.max(1, pass.dueMillis));

  private final Buckets buckets;
  private final Versions versions;
  private final Settings settings;
  private final Uploads uploads;

  Expirations(Buckets buckets, Versions versions, Settings settings, Uploads uploads) {
    this.buckets = buckets;
    this.versions = versions;
    this.settings = settings;
    this.uploads = uploads;
  }

  /** Call this when the bucket's rules have been set or removed, or the bucket has. */
  void onRulesChanged(String bucket, Moment now) {
    if (buckets.findFolder(bucket).flatMap(settings::lifecycle).isPresent()) {
      passes.put(KeyBytes.of(bucket), Pass.of(bucket, now.holdMillis(), now.timeMillis()));
    } else {
      passes.remove(KeyBytes.of(bucket));
    }
  }

  void onAlarm(Moment now) {
    for (Rows.Row<Pass> row : passes.due(now.timeMillis(), 1)) {
      Pass pass = row.value();
      boolean mustWait = buckets.frozen.contains(pass.bucket) || now.dateMillis() == Calendar.UNKNOWN;
      passes.put(row.key(), mustWait
          ? pass.dueAt(now.timeMillis() + RETRY_MILLIS)
          : step(pass, now.withHold(pass.holdMillis)));
    }
  }

  private Pass step(Pass pass, Moment now) {
    long top = buckets.folderOf(pass.bucket);
    Lifecycle rules = settings.lifecycle(top).orElseThrow();
    long nextPassMillis = pass.nextPassMillis.orElse(now.timeMillis()
        + rules.nextMidnight(now.dateMillis()) - now.dateMillis());
    List<byte[]> prefixes = rules.prefixes().stream().map(KeyBytes::of).toList();
    boolean isAtUploads = pass.isAtUploads;
    byte[] from = pass.from;
    for (int work = 0; work < rules.namesPerStep(); ) {
      Optional<byte[]> start = firstWithAny(prefixes, from);
      Optional<Visit> visit = isAtUploads ? start.flatMap(position -> visitUpload(top, rules, position, now))
          : start.flatMap(position -> visitVersion(top, rules, position, now));
      if (visit.isEmpty() && isAtUploads) {
        return Pass.of(pass.bucket, pass.holdMillis, nextPassMillis);
      }
      isAtUploads |= visit.isEmpty();
      from = visit.map(Visit::next).orElse(KeyBytes.NONE);
      work += visit.map(Visit::work).orElse(0);
    }
    return new Pass(pass.bucket, pass.holdMillis, now.timeMillis(), isAtUploads, from, Optional.of(nextPassMillis));
  }

  /** The lowest position from this one on that a rule may select. */
  private static Optional<byte[]> firstWithAny(List<byte[]> prefixes, byte[] from) {
    return prefixes.stream().filter(prefix -> Arrays.compareUnsigned(KeyBytes.afterAllWith(prefix), from) > 0)
        .map(prefix -> KeyBytes.max(prefix, from)).min(Arrays::compareUnsigned);
  }

  private Optional<Visit> visitUpload(long top, Lifecycle rules, byte[] from, Moment now) {
    return uploads.ceiling(top, from).map(item -> {
      boolean ends = rules.endsUpload(item.key(), item.value().createdMillis(), now.dateMillis());
      return new Visit(KeyBytes.after(item.position()), ends ? uploads.abort(top, item.position(), now) : 1);
    });
  }

  private Optional<Visit> visitVersion(long top, Lifecycle rules, byte[] from, Moment now) {
    return versions.ceiling(top, from).map(placed -> {
      int work = placed.kept().isCurrent() ? visitCurrent(top, rules, placed, now) : visitOld(top, rules, placed, now);
      return new Visit(KeyBytes.after(placed.position()), work + placed.kept().version().pieces().size() / 2);
    });
  }

  private int visitCurrent(long top, Lifecycle rules, Versions.Placed placed, Moment now) {
    String key = placed.key();
    Version version = placed.kept().version();
    if (version instanceof Version.DeleteMarker) {
      if (versions.history.countOf(top, key) == 1
          && rules.endsLoneMarker(key, version.modifiedMillis(), now.dateMillis())) {
        versions.remove(top, key, placed.kept(), false, now);
      }
    } else {
      rules.expiryOf(Reads.subjectOf(key, version), version.createdMillis())
          .filter(expiry -> expiry.dateMillis() <= now.dateMillis()).ifPresent(_ -> versions.delete(top, key, now));
    }
    return 1;
  }

  private int visitOld(long top, Lifecycle rules, Versions.Placed placed, Moment now) {
    KeptVersion old = placed.kept();
    OptionalInt keptCount =
        rules.keptCountFor(Reads.subjectOf(placed.key(), old.version()), old.replacedMillis().orElseThrow(),
            now.dateMillis());
    if (keptCount.isPresent() && hasNewerOld(top, placed, keptCount.getAsInt())) {
      versions.remove(top, placed.key(), old, false, now);
    }
    return 1 + keptCount.orElse(0);
  }

  private boolean hasNewerOld(long top, Versions.Placed placed, int count) {
    long sequence = placed.kept().version().sequence();
    return count == 0 || versions.history.newest(top, placed.key(), KeyBytes.NONE, count + 1).stream()
        .filter(other -> !other.isCurrent() && other.version().sequence() > sequence).count() >= count;
  }
}
