package io.flotilla.raft.actor;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.raft.Effect;
import io.flotilla.raft.LogEntry;
import io.flotilla.raft.PeerId;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReadAheadTest {
  private static final List<LogEntry> EVENT = List.of(entry(11, 2), entry(12, 3), entry(13, 4));

  private final ReadAhead readAhead = new ReadAhead(2500);

  @Test
  void oneReadServesSeveralMessagesAndGivesTheNextReadItsTerm() {
    assertThat(readAhead.take(new RaftLog.EntriesRead(wanted("n2", 5, 10), 1, EVENT))).isEqualTo(EVENT.subList(0, 2));

    RaftLog.EntriesRead rest = readAhead.find(wanted("n2", 5, 12)).orElseThrow();
    assertThat(rest.prevLogTerm()).isEqualTo(3);
    assertThat(readAhead.take(rest)).isEqualTo(EVENT.subList(2, 3));

    assertThat(readAhead.find(wanted("n2", 5, 13))).isEmpty();
    assertThat(readAhead.prevLogTermOf(wanted("n2", 5, 13))).hasValue(4);
  }

  @Test
  void theRestIsOnlyForTheSameFollowerTermAndPlace() {
    readAhead.take(new RaftLog.EntriesRead(wanted("n2", 5, 10), 1, EVENT));

    assertThat(List.of(wanted("n3", 5, 12), wanted("n2", 6, 12), wanted("n2", 5, 10))).allSatisfy(other -> {
      assertThat(readAhead.find(other)).isEmpty();
      assertThat(readAhead.prevLogTermOf(other)).isEmpty();
    });
  }

  private static Effect.SendStoredEntries wanted(String follower, long term, long prevLogIndex) {
    return new Effect.SendStoredEntries(PeerId.of(follower), term, prevLogIndex, 13, 0, 0, 1 << 20);
  }

  private static LogEntry entry(long index, long term) {
    return new LogEntry.Command(index, term, 0, new byte[1000]);
  }
}
