package io.flotilla.soak.check;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/** Counts the writes that followers have answered. Without any, the run would say nothing about follower commit. */
public final class FollowerAnswers {
  private static final String RULE = "Followers answer some of the writes";
  private static final Pattern SERIES = Pattern.compile("(?m)^flotilla_raft_writes_total\\{answered_by=\"(\\w+)\"} (\\S+)$");

  /** By process, because a restart resets the counters. The writes after a process's last scrape are missing. */
  private final Map<Long, Double> ofFollowers = new HashMap<>();
  private final Map<Long, Double> ofLeaders = new HashMap<>();

  public void onScraped(long pid, String metrics) {
    SERIES.matcher(metrics).results().forEach(series ->
        (series.group(1).equals("follower") ? ofFollowers : ofLeaders).put(pid, Double.valueOf(series.group(2))));
  }

  public Finding finding() {
    long early = sum(ofFollowers);
    String evidence = String.format(Locale.ROOT, "%,d of %,d counted writes", early, early + sum(ofLeaders));
    return early > 0 ? Finding.passed(RULE, evidence) : Finding.undecided(RULE, evidence);
  }

  private static long sum(Map<Long, Double> counts) {
    return counts.values().stream().mapToLong(Double::longValue).sum();
  }
}
