package io.flotilla.backup.repository;

import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Which backups a prune keeps: the last ones, and the newest of each of the last days, weeks and months that have any.
 * Those are of UTC, and a week begins on Monday. The newest backup always stays.
 *
 * <p>The rules are applied to the complete backups alone, so no partial backup displaces one. They are also applied to all
 * backups. Otherwise a repository of partial backups would keep only one.
 */
public record Retention(int last, int days, int weeks, int months) {
  /** The ids must be sorted, the oldest first. {@code readable} has the manifests of those that can be read. */
  Set<String> keptOf(List<String> all, List<Manifest> readable, Instant now) {
    Set<String> complete = readable.stream().filter(Manifest::hasAllData).map(Manifest::id).collect(Collectors.toSet());
    Set<String> kept = keptAmong(all.stream().filter(complete::contains).toList(), now);
    kept.addAll(keptAmong(all, now));
    return kept;
  }

  /** A backup from the future stays, and does not count. */
  private Set<String> keptAmong(List<String> all, Instant now) {
    List<String> ids = all.stream().filter(id -> !Manifest.isFromFuture(id, now)).toList();
    Set<String> kept = new TreeSet<>(all.subList(ids.size(), all.size()));
    kept.addAll(ids.reversed().stream().limit(Math.max(1, last)).toList());
    kept.addAll(newestOfEach(ids, days, day -> day));
    kept.addAll(newestOfEach(ids, weeks, day -> day.with(DayOfWeek.MONDAY)));
    kept.addAll(newestOfEach(ids, months, day -> day.withDayOfMonth(1)));
    return kept;
  }

  private static List<String> newestOfEach(List<String> ids, int periods, UnaryOperator<LocalDate> startOfPeriod) {
    NavigableMap<LocalDate, String> newest = new TreeMap<>();
    ids.forEach(id -> newest.put(startOfPeriod.apply(LocalDate.ofInstant(Manifest.timeOf(id), ZoneOffset.UTC)), id));
    return newest.descendingMap().values().stream().limit(periods).toList();
  }
}
