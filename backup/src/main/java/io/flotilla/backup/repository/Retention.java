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

/**
 * Which backups a prune keeps: the last ones, and the newest of each of the last days, weeks and months that have any.
 * Those are of UTC, and a week begins on Monday. The newest backup always stays.
 */
public record Retention(int last, int days, int weeks, int months) {
  /** The ids must be sorted, the oldest first. A backup from the future stays, and does not count. */
  Set<String> keptOf(List<String> all, Instant now) {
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
