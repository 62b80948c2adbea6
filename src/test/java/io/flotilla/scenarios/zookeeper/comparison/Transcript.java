package io.flotilla.scenarios.zookeeper.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** All that one server has sent to the sessions of a script. */
final class Transcript {
  private final List<Line> lines = new ArrayList<>();
  private final long startMillis = System.currentTimeMillis();

  void add(Line line) {
    lines.add(line);
  }

  List<Line> lines() {
    return lines;
  }

  void sortFrom(int first) {
    lines.subList(first, lines.size()).sort(Comparator.comparing(Line::shape));
  }

  /**
   * The lines, with each zxid and session id replaced by its rank. So two transcripts are equal only if a mapping that
   * keeps the order turns one into the other. Two writes may share a millisecond on one server only, so a time gets the
   * rank of its write. See {@link Difference#NUMBERS}.
   */
  List<String> mapped() {
    NavigableSet<Long> writes = new TreeSet<>();
    NavigableSet<Long> sessions = new TreeSet<>();
    NavigableMap<Long, Long> times = new TreeMap<>();
    for (Line line : lines) {
      for (Line.Chosen value : line.chosen()) {
        switch (value) {
          case Line.Written(long zxid) -> writes.add(zxid);
          case Line.SessionId(long id) -> sessions.add(id);
          case Line.Time(long zxid, long millis) ->
              assertThat(times.computeIfAbsent(zxid, _ -> millis)).as(() -> "the time of zxid " + zxid + " in " + line.shape())
                  .isEqualTo(millis);
          case Line.Reached _ -> {}
        }
      }
    }
    assertThat(List.copyOf(times.tailMap(0L, false).values())).as("the times of the writes, by zxid")
        .isSorted().allSatisfy(millis -> assertThat(millis).isBetween(startMillis, System.currentTimeMillis()));
    return lines.stream().map(line -> line.text(value -> switch (value) {
      case Line.Written(long zxid) -> rank("write", zxid, writes);
      case Line.Reached(long zxid) -> "after-write#" + writes.headSet(zxid, true).size();
      case Line.Time(long zxid, long millis) -> zxid == 0 ? Long.toString(millis) : rank("time", zxid, writes);
      case Line.SessionId(long id) -> rank("session", id, sessions);
    })).toList();
  }

  /** 0 and -1 have a meaning of their own, and stay. */
  private static String rank(String kind, long value, NavigableSet<Long> all) {
    return value <= 0 ? Long.toString(value) : kind + "#" + all.headSet(value, true).size();
  }
}
