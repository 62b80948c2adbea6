package io.flotilla.convert.format1;

import io.flotilla.raft.EntryLog;
import io.flotilla.raft.Quorum;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/**
 * The election that the replicas of a group would hold if their nodes were started. The winner has all committed
 * entries (Raft §5.4.1), and would commit the rest of its log as well. So its whole log counts.
 *
 * @param candidate the node with the most up-to-date log
 * @param voters the nodes whose votes count, if they are members
 */
record Election(String candidate, EntryLog log, List<String> voters) {
  private static final Comparator<EntryLog> UP_TO_DATE =
      Comparator.comparingLong(EntryLog::lastTerm).thenComparingLong(EntryLog::lastIndex);

  /**
   * Holds the election. A replica with an empty log does not vote for one with entries. It may have lost its data and
   * begun again, and then its vote could elect a log without the writes that it had acknowledged.
   *
   * @param logs by node; not empty
   */
  static Election among(SortedMap<String, EntryLog> logs) {
    Map.Entry<String, EntryLog> best = Collections.max(logs.entrySet(), Map.Entry.comparingByValue(UP_TO_DATE));
    boolean isNewGroup = best.getValue().lastIndex() == 0;
    List<String> voters = logs.keySet().stream().filter(node -> isNewGroup || logs.get(node).lastIndex() > 0).toList();
    return new Election(best.getKey(), best.getValue(), voters);
  }

  /** The latest membership in the candidate's log decides. A joint one needs a majority of each half (§6). */
  boolean isWon() {
    return Quorum.has(log.membership(), peer -> voters.contains(peer.node()));
  }
}
